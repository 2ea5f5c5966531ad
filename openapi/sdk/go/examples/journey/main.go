// Journey books a room, pays, changes the booking and cancels it. It needs a server with the sandbox bank, and an OAuth client
// with the scopes reservations:read, reservations:write, payments:read and payments:write:
//
//	AUBERGE_URL=… AUBERGE_CLIENT_ID=… AUBERGE_CLIENT_SECRET=… go run ./examples/journey
package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"time"

	"auberge.example/auberge"
)

const date = "2006-01-02"

func main() {
	log.SetFlags(0)
	if err := journey(context.Background()); err != nil {
		log.Fatal(err)
	}
}

func journey(ctx context.Context) error {
	client, err := auberge.New(auberge.Config{
		URL:          os.Getenv("AUBERGE_URL"),
		ClientID:     os.Getenv("AUBERGE_CLIENT_ID"),
		ClientSecret: os.Getenv("AUBERGE_CLIENT_SECRET"),
	})
	if err != nil {
		return err
	}

	cities, err := client.Cities.List(ctx, &auberge.ListCitiesParams{Q: "Monaco di Bav", Limit: 1})
	if err != nil {
		return err
	}
	if len(cities.Items) == 0 {
		return errors.New("no such city")
	}
	city := cities.Items[0]
	fmt.Printf("city: %s, with %d hotels\n", city.FullName, city.HotelCount)

	checkIn := time.Now().AddDate(0, 0, 30).Format(date)
	checkOut := time.Now().AddDate(0, 0, 32).Format(date)
	hotels, err := client.Search.ListHotels(ctx, &auberge.SearchHotelsParams{
		City: city.ID, CheckIn: checkIn, CheckOut: checkOut, Guests: 2, Sort: auberge.HotelSortPrice,
	})
	if err != nil {
		return err
	}
	if len(hotels.Items) == 0 {
		return errors.New("no hotel has a free room")
	}
	hotel := hotels.Items[0]
	fmt.Printf("hotel: %s\n", hotel.Name)

	offers, err := client.Offers.List(ctx, hotel.ID, &auberge.ListOffersParams{CheckIn: checkIn, CheckOut: checkOut, Guests: 2})
	if err != nil {
		return err
	}
	if len(offers.Items) == 0 {
		return errors.New("the hotel has no offer")
	}
	offer := offers.Items[0]
	fmt.Printf("offer: %s for %s\n", offer.Name, price(offer.Total))

	reservation, err := client.Reservations.Create(ctx, &auberge.ReservationCreate{
		Offer: offer.Offer,
		Guest: auberge.Guest{Name: "Łukasz Żółć", Email: "lukasz@example.org"},
	})
	if err != nil {
		return err
	}
	fmt.Printf("reservation: %s is %s\n", reservation.ID, reservation.Status)

	payment, err := client.Payments.Create(ctx, &auberge.PaymentCreate{ReservationID: reservation.ID, PaymentMethod: "pm_card_visa"})
	if err != nil {
		return err
	}
	fmt.Printf("payment: %s is %s\n", payment.ID, payment.Status)

	for end := time.Now().Add(30 * time.Second); reservation.Status != auberge.ReservationStatusConfirmed; time.Sleep(200 * time.Millisecond) {
		if time.Now().After(end) {
			return fmt.Errorf("the reservation is still %s", reservation.Status)
		}
		if reservation, err = client.Reservations.Get(ctx, reservation.ID); err != nil {
			return err
		}
	}
	fmt.Printf("reservation: %s\n", reservation.Status)

	confirmation, err := client.Reservations.GetConfirmation(ctx, reservation.ID)
	if err != nil {
		return err
	}
	receipt, err := client.Payments.GetReceipt(ctx, payment.ID)
	if err != nil {
		return err
	}
	if !bytes.HasPrefix(confirmation, []byte("%PDF")) || !bytes.HasPrefix(receipt, []byte("%PDF")) {
		return errors.New("the confirmation or the receipt is not a PDF")
	}
	fmt.Printf("documents: confirmation of %d bytes, receipt of %d bytes\n", len(confirmation), len(receipt))

	reservation, err = client.Reservations.Update(ctx, reservation.ID, &auberge.ReservationUpdate{
		Guest:    &auberge.GuestUpdate{Phone: auberge.Set("+48 12 345 67 89")},
		Requests: auberge.Set("A quiet room, please."),
	})
	if err != nil {
		return err
	}
	fmt.Printf("changed: %q\n", reservation.Requests)

	reservation, err = client.Reservations.Cancel(ctx, reservation.ID, nil)
	if err != nil {
		return err
	}
	if reservation.Status != auberge.ReservationStatusCancelled || reservation.Refund == nil {
		return fmt.Errorf("the reservation is %s, with the refund %v", reservation.Status, reservation.Refund)
	}
	fmt.Printf("cancelled: a refund of %s is %s\n", price(reservation.Refund.Total), reservation.Refund.Status)
	return nil
}

func price(money auberge.Money) string {
	return fmt.Sprintf("%d minor units of %s", money.Amount, money.Currency)
}
