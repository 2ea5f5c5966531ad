import auberge.Auberge;
import auberge.model.CityMatch;
import auberge.model.Guest;
import auberge.model.GuestUpdate;
import auberge.model.HotelItem;
import auberge.model.HotelSort;
import auberge.model.ListCitiesParams;
import auberge.model.ListOffersParams;
import auberge.model.Money;
import auberge.model.Offer;
import auberge.model.Payment;
import auberge.model.PaymentCreate;
import auberge.model.Reservation;
import auberge.model.ReservationCreate;
import auberge.model.ReservationStatus;
import auberge.model.ReservationUpdate;
import auberge.model.SearchHotelsParams;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;

/**
 * Books a room, pays, changes the booking and cancels it. It needs a server with the sandbox bank, and an OAuth client with the scopes
 * reservations:read, reservations:write, payments:read and payments:write, in AUBERGE_URL, AUBERGE_CLIENT_ID and AUBERGE_CLIENT_SECRET.
 */
public final class Journey {
    private Journey() {}

    public static void main(String[] arguments) throws InterruptedException {
        Auberge auberge = Auberge.at(System.getenv("AUBERGE_URL"))
                                  .clientCredentials(System.getenv("AUBERGE_CLIENT_ID"), System.getenv("AUBERGE_CLIENT_SECRET"))
                                  .build();

        CityMatch city = auberge.cities().list(new ListCitiesParams().q("Monaco di Bav").limit(1)).items().get(0);
        System.out.println("city: " + city.fullName() + ", with " + city.hotelCount() + " hotels");

        LocalDate checkIn = LocalDate.now().plusDays(30);
        LocalDate checkOut = checkIn.plusDays(2);
        SearchHotelsParams search =
                new SearchHotelsParams().city(city.id()).checkIn(checkIn).checkOut(checkOut).guests(2).sort(HotelSort.PRICE);
        HotelItem hotel = auberge.search().listHotels(search).items().get(0);
        System.out.println("hotel: " + hotel.name());

        ListOffersParams stay = new ListOffersParams().checkIn(checkIn).checkOut(checkOut).guests(2);
        Offer offer = auberge.offers().list(hotel.id(), stay).items().get(0);
        System.out.println("offer: " + offer.name() + " for " + price(offer.total()));

        Guest guest = new Guest().name("Łukasz Żółć").email("lukasz@example.org");
        Reservation reservation = auberge.reservations().create(new ReservationCreate().offer(offer.offer()).guest(guest));
        System.out.println("reservation: " + reservation.id() + " is " + reservation.status());

        Payment payment = auberge.payments().create(new PaymentCreate().reservationId(reservation.id()).paymentMethod("pm_card_visa"));
        System.out.println("payment: " + payment.id() + " is " + payment.status());

        Instant end = Instant.now().plusSeconds(30);
        while (reservation.status() != ReservationStatus.CONFIRMED) {
            check(Instant.now().isBefore(end), "the reservation is still " + reservation.status());
            Thread.sleep(200);
            reservation = auberge.reservations().get(reservation.id());
        }
        System.out.println("reservation: " + reservation.status());

        byte[] confirmation = auberge.reservations().getConfirmation(reservation.id());
        byte[] receipt = auberge.payments().getReceipt(payment.id());
        check(isPdf(confirmation) && isPdf(receipt), "the confirmation or the receipt is not a PDF");
        System.out.println("documents: confirmation of " + confirmation.length + " bytes, receipt of " + receipt.length + " bytes");

        ReservationUpdate changes =
                new ReservationUpdate().guest(new GuestUpdate().phone("+48 12 345 67 89")).requests("A quiet room, please.");
        reservation = auberge.reservations().update(reservation.id(), changes);
        System.out.println("changed: " + reservation.requests());

        reservation = auberge.reservations().cancel(reservation.id());
        check(reservation.status() == ReservationStatus.CANCELLED, "the reservation is " + reservation.status());
        check(reservation.refund() != null, "there is no refund");
        System.out.println("cancelled: a refund of " + price(reservation.refund().total()) + " is " + reservation.refund().status());
    }

    private static boolean isPdf(byte[] file) {
        return new String(file, 0, Math.min(file.length, 4), StandardCharsets.US_ASCII).equals("%PDF");
    }

    private static String price(Money money) {
        return money.amount() + " minor units of " + money.currency();
    }

    private static void check(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalStateException(otherwise);
        }
    }
}
