// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.time.LocalDate;
import java.util.List;

/** The operations of this group. */
public final class PropertiesApi {
    private final Transport transport;

    PropertiesApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Read a portal's calendar feed.
     *
     * It is fetched now and every 15 minutes. Its bookings become reservations without a guest or a price, and are
     * cancelled when they leave the feed. A file that cannot be read changes nothing. Repeating the request returns
     * the same feed.
     *
     * Scope: {@code hotel:manage}.
     */
    public CalendarFeed addCalendarFeed(String propertyId, CalendarFeedCreate body) {
        return addCalendarFeed(propertyId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CalendarFeed addCalendarFeed(String propertyId, CalendarFeedCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/properties/{property_id}/feeds", List.of(propertyId), null, body, false), options,
                CalendarFeed.class);
    }

    /**
     * Book for a guest.
     *
     * For staff, by phone or at the desk. The reservation belongs to the hotel. A guest who pays at the hotel is
     * booked at once; record the payment with {@code POST /v1/payments} and the payment method {@code cash}, {@code card_terminal} or
     * {@code bank_transfer}. Refused like other reservations: 409 {@code sold-out}, {@code stop-sell}, {@code stay-restricted} or
     * {@code inactive}, 410 {@code offer-expired}.
     *
     * Scope: {@code hotel:manage}.
     */
    public Reservation bookForGuest(String propertyId, DeskReservationCreate body) {
        return bookForGuest(propertyId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation bookForGuest(String propertyId, DeskReservationCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/properties/{property_id}/reservations", List.of(propertyId), null, body, true), options,
                Reservation.class);
    }

    /**
     * List the properties that you manage.
     *
     * Sorted by id, including those that cannot be booked.
     *
     * Scope: {@code hotel:manage}.
     */
    public PropertyPage list() {
        return list(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public PropertyPage list(ListPropertiesParams params) {
        return list(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public PropertyPage list(ListPropertiesParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties", List.of(), params, null, false), options, PropertyPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Property> listAll(ListPropertiesParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/properties", List.of(), params, null, false), Property.class);
    }

    /**
     * Create a property.
     *
     * With its room types and rate plans. The id follows from the {@code reference}, which must be new: 409
     * {@code reference-taken} otherwise.
     *
     * Scope: {@code hotel:manage}.
     */
    public Property create(PropertyCreate body) {
        return create(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Property create(PropertyCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/properties", List.of(), null, body, true), options, Property.class);
    }

    /**
     * Add a photo to a property.
     *
     * It is stored as JPEG, in up to three widths and without metadata such as the place where it was taken. A
     * property has at most 60 photos, with those of its room types. A file that the property has already is not
     * added again.
     *
     * Scope: {@code hotel:manage}.
     */
    public PropertyPhoto createPhoto(String propertyId, PropertyPhotoCreate body) {
        return createPhoto(propertyId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public PropertyPhoto createPhoto(String propertyId, PropertyPhotoCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/properties/{property_id}/photos", List.of(propertyId), null, body, true), options,
                PropertyPhoto.class);
    }

    /**
     * Add a room.
     *
     * Confirmed stays get rooms automatically. The inventory stays that of the room type, however many rooms have a
     * number.
     *
     * Scope: {@code hotel:manage}.
     */
    public Room createRoom(String propertyId, RoomCreate body) {
        return createRoom(propertyId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Room createRoom(String propertyId, RoomCreate body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/properties/{property_id}/rooms", List.of(propertyId), null, body, true), options, Room.class);
    }

    /**
     * Take a room out of order.
     *
     * Each night takes one room of the inventory, and the room's stays get other rooms. 409 {@code sold-out} if a night
     * has no room left; 409 {@code room-taken} if guests are in it, or staff has chosen it for a stay.
     *
     * Scope: {@code hotel:manage}.
     */
    public Room createRoomOutage(String propertyId, String roomId, RoomOutageCreate body) {
        return createRoomOutage(propertyId, roomId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Room createRoomOutage(String propertyId, String roomId, RoomOutageCreate body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/properties/{property_id}/rooms/{room_id}/outages", List.of(propertyId, roomId), null, body, false),
                options, Room.class);
    }

    /**
     * Add a room type.
     *
     * Returns the property. {@code Location} has the path of the room type.
     *
     * Scope: {@code hotel:manage}.
     */
    public Property createRoomType(String propertyId, PropertyRoomTypeCreate body) {
        return createRoomType(propertyId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Property createRoomType(String propertyId, PropertyRoomTypeCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/properties/{property_id}/room-types", List.of(propertyId), null, body, true), options,
                Property.class);
    }

    /**
     * Stop reading a calendar feed.
     *
     * Its reservations stay.
     *
     * Scope: {@code hotel:manage}.
     */
    public void deleteCalendarFeed(String propertyId, String feedId) {
        deleteCalendarFeed(propertyId, feedId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void deleteCalendarFeed(String propertyId, String feedId, RequestOptions options) {
        transport.sendForBytes(
                new Call("DELETE", "/v1/properties/{property_id}/feeds/{feed_id}", List.of(propertyId, feedId), null, null, false),
                options);
    }

    /**
     * Remove a photo.
     *
     * Its files are deleted as well.
     *
     * Scope: {@code hotel:manage}.
     */
    public void deletePhoto(String propertyId, String photoId) {
        deletePhoto(propertyId, photoId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void deletePhoto(String propertyId, String photoId, RequestOptions options) {
        transport.sendForBytes(
                new Call("DELETE", "/v1/properties/{property_id}/photos/{photo_id}", List.of(propertyId, photoId), null, null, false),
                options);
    }

    /**
     * Remove a room.
     *
     * Its stays get other rooms. 409 {@code room-taken} while guests are in it, or staff has chosen it for a stay.
     *
     * Scope: {@code hotel:manage}.
     */
    public void deleteRoom(String propertyId, String roomId) {
        deleteRoom(propertyId, roomId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void deleteRoom(String propertyId, String roomId, RequestOptions options) {
        transport.sendForBytes(
                new Call("DELETE", "/v1/properties/{property_id}/rooms/{room_id}", List.of(propertyId, roomId), null, null, false),
                options);
    }

    /**
     * Return a room to service.
     *
     * Nights that are over stay out of order. Repeating it changes nothing.
     *
     * Scope: {@code hotel:manage}.
     */
    public Room endRoomOutage(String propertyId, String roomId, LocalDate firstNight) {
        return endRoomOutage(propertyId, roomId, firstNight, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Room endRoomOutage(String propertyId, String roomId, LocalDate firstNight, RequestOptions options) {
        return transport.send(new Call("DELETE", "/v1/properties/{property_id}/rooms/{room_id}/outages/{first_night}",
                                      List.of(propertyId, roomId, firstNight), null, null, false),
                options, Room.class);
    }

    /**
     * Export a property.
     *
     * One line for {@code auberge import hotels}. Its invoices continue after the last number here.
     *
     * Scope: {@code hotel:manage}.
     */
    public byte[] export(String propertyId) {
        return export(propertyId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] export(String propertyId, RequestOptions options) {
        return transport.sendForBytes(
                new Call("GET", "/v1/properties/{property_id}/export/hotel.jsonl", List.of(propertyId), null, null, false), options);
    }

    /**
     * Export invoices.
     *
     * With their credit notes, the newest first, in the form that an import takes over unchanged.
     *
     * Scope: {@code hotel:manage}.
     */
    public InvoiceRecordPage exportInvoices(String propertyId) {
        return exportInvoices(propertyId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public InvoiceRecordPage exportInvoices(String propertyId, ExportInvoicesParams params) {
        return exportInvoices(propertyId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public InvoiceRecordPage exportInvoices(String propertyId, ExportInvoicesParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties/{property_id}/export/invoices", List.of(propertyId), params, null, false),
                options, InvoiceRecordPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<InvoiceRecord> exportInvoicesAll(String propertyId, ExportInvoicesParams params) {
        return new Listing<>(transport,
                new Call("GET", "/v1/properties/{property_id}/export/invoices", List.of(propertyId), params, null, false),
                InvoiceRecord.class);
    }

    /**
     * Export reservations.
     *
     * All that were confirmed, by check-in date, with their guests, charges, payments and notes.
     *
     * Scope: {@code hotel:manage}.
     */
    public ReservationRecordPage exportReservations(String propertyId) {
        return exportReservations(propertyId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ReservationRecordPage exportReservations(String propertyId, ExportReservationsParams params) {
        return exportReservations(propertyId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationRecordPage exportReservations(String propertyId, ExportReservationsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties/{property_id}/export/reservations", List.of(propertyId), params, null, false),
                options, ReservationRecordPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<ReservationRecord> exportReservationsAll(String propertyId, ExportReservationsParams params) {
        return new Listing<>(transport,
                new Call("GET", "/v1/properties/{property_id}/export/reservations", List.of(propertyId), params, null, false),
                ReservationRecord.class);
    }

    /**
     * Get a property.
     *
     * With all of its room types and rate plans, including those that are off sale.
     *
     * Scope: {@code hotel:manage}.
     */
    public Property get(String propertyId) {
        return get(propertyId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Property get(String propertyId, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/properties/{property_id}", List.of(propertyId), null, null, false), options, Property.class);
    }

    /**
     * Get the calendar of a room type.
     *
     * One item for each night: rates, inventory, restrictions, and the rooms that are held or sold. At most 732
     * nights.
     *
     * Scope: {@code hotel:manage}.
     */
    public CalendarNightPage getCalendar(String propertyId, String roomTypeId, GetCalendarParams params) {
        return getCalendar(propertyId, roomTypeId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CalendarNightPage getCalendar(String propertyId, String roomTypeId, GetCalendarParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties/{property_id}/room-types/{room_type_id}/calendar",
                                      List.of(propertyId, roomTypeId), params, null, false),
                options, CalendarNightPage.class);
    }

    /**
     * Get the calendar of all room types.
     *
     * Rates, availability and restrictions for at most 732 nights. There is one page.
     *
     * Scope: {@code hotel:manage}.
     */
    public RoomTypeCalendarPage getCalendars(String propertyId, GetPropertyCalendarParams params) {
        return getCalendars(propertyId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public RoomTypeCalendarPage getCalendars(String propertyId, GetPropertyCalendarParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties/{property_id}/calendar", List.of(propertyId), params, null, false), options,
                RoomTypeCalendarPage.class);
    }

    /**
     * Get the night audit.
     *
     * A business day ends by itself, at the property's {@code day_end_time}. This lists the decisions that are left:
     * guests who have neither arrived nor left, stays without a room, unpaid amounts and overbooked nights.
     *
     * Scope: {@code hotel:manage}.
     */
    public NightAudit getNightAudit(String propertyId) {
        return getNightAudit(propertyId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public NightAudit getNightAudit(String propertyId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties/{property_id}/night-audit", List.of(propertyId), null, null, false), options,
                NightAudit.class);
    }

    /**
     * Get occupancy and revenue by day.
     *
     * At most 732 days, past or future, on one page. With {@code Accept: text/csv}, amounts have decimals.
     *
     * Scope: {@code hotel:manage}.
     */
    public PerformanceDayPage getPerformanceReport(String propertyId, GetPerformanceReportParams params) {
        return getPerformanceReport(propertyId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public PerformanceDayPage getPerformanceReport(String propertyId, GetPerformanceReportParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties/{property_id}/reports/performance", List.of(propertyId), params, null, false),
                options, PerformanceDayPage.class);
    }

    /**
     * Get the report of a period as PDF.
     *
     * Scope: {@code hotel:manage}.
     */
    public byte[] getReportDocument(String propertyId, GetReportDocumentParams params) {
        return getReportDocument(propertyId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] getReportDocument(String propertyId, GetReportDocumentParams params, RequestOptions options) {
        return transport.sendForBytes(
                new Call("GET", "/v1/properties/{property_id}/reports/summary.pdf", List.of(propertyId), params, null, false), options);
    }

    /**
     * Get a room.
     *
     * Scope: {@code hotel:manage}.
     */
    public Room getRoom(String propertyId, String roomId) {
        return getRoom(propertyId, roomId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Room getRoom(String propertyId, String roomId, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/properties/{property_id}/rooms/{room_id}", List.of(propertyId, roomId), null, null, false), options,
                Room.class);
    }

    /**
     * Get a room's calendar feed.
     *
     * iCalendar (RFC 5545), for portals: the room's stays, and the nights on which it is out of order or its type is
     * closed or sold out. It has no data about guests.
     */
    public byte[] getRoomCalendar(String propertyId, String roomId) {
        return getRoomCalendar(propertyId, roomId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] getRoomCalendar(String propertyId, String roomId, RequestOptions options) {
        return transport.sendForBytes(new Call("GET", "/v1/properties/{property_id}/rooms/{room_id}/calendar.ics",
                                              List.of(propertyId, roomId), null, null, false),
                options);
    }

    /**
     * Get the address of a room's calendar feed.
     *
     * Scope: {@code hotel:manage}.
     */
    public RoomCalendarLink getRoomCalendarLink(String propertyId, String roomId) {
        return getRoomCalendarLink(propertyId, roomId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public RoomCalendarLink getRoomCalendarLink(String propertyId, String roomId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties/{property_id}/rooms/{room_id}/calendar-link", List.of(propertyId, roomId),
                                      null, null, false),
                options, RoomCalendarLink.class);
    }

    /**
     * Get the staff of a property.
     *
     * For managers of the property and administrators.
     *
     * Scope: {@code hotel:manage}.
     */
    public Staff getStaff(String propertyId) {
        return getStaff(propertyId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Staff getStaff(String propertyId, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/properties/{property_id}/staff", List.of(propertyId), null, null, false), options, Staff.class);
    }

    /**
     * Get the sums of a period.
     *
     * Revenue by source and tax rate, payments by method, tourist tax and guests by country, against last year. A
     * night counts on its date. Any other line of a folio counts on the business date of its posting, or on the
     * check-out date if it was posted later.
     *
     * Scope: {@code hotel:manage}.
     */
    public ReportSummary getSummaryReport(String propertyId, GetSummaryReportParams params) {
        return getSummaryReport(propertyId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReportSummary getSummaryReport(String propertyId, GetSummaryReportParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties/{property_id}/reports/summary", List.of(propertyId), params, null, false),
                options, ReportSummary.class);
    }

    /**
     * Get the tape chart.
     *
     * The confirmed stays of at most 62 nights, in their rooms.
     *
     * Scope: {@code hotel:manage}.
     */
    public TapeChart getTapeChart(String propertyId, GetTapeChartParams params) {
        return getTapeChart(propertyId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public TapeChart getTapeChart(String propertyId, GetTapeChartParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties/{property_id}/tape-chart", List.of(propertyId), params, null, false), options,
                TapeChart.class);
    }

    /**
     * Import properties.
     *
     * Creates or updates the property with the {@code reference} of each item, at most 200 or 1 MiB. The response has one
     * result for each; an item that fails does not affect the others and can be retried. Instead of an array, the
     * body may have one JSON object on each line (NDJSON, {@code application/x-ndjson}).
     *
     * Scope: {@code hotel:manage}.
     */
    public ImportResults importAll(List<PropertyCreate> body) {
        return importAll(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ImportResults importAll(List<PropertyCreate> body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/properties/import", List.of(), null, body, false), options, ImportResults.class);
    }

    /**
     * Import the invoices of an export.
     *
     * For managers, after the reservations. Each must be unchanged, and follow the property's last one. Repeating it
     * changes nothing.
     *
     * Scope: {@code hotel:manage}.
     */
    public void importInvoiceRecords(String propertyId, InvoiceRecords body) {
        importInvoiceRecords(propertyId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void importInvoiceRecords(String propertyId, InvoiceRecords body, RequestOptions options) {
        transport.sendForBytes(
                new Call("POST", "/v1/properties/{property_id}/export/invoices", List.of(propertyId), null, body, false), options);
    }

    /**
     * Import the reservations of an export.
     *
     * For managers. No mail is sent and nothing is charged. Repeating it changes nothing.
     *
     * Scope: {@code hotel:manage}.
     */
    public ReservationRecordsResult importReservationRecords(String propertyId, ReservationRecords body) {
        return importReservationRecords(propertyId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationRecordsResult importReservationRecords(String propertyId, ReservationRecords body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/properties/{property_id}/export/reservations", List.of(propertyId), null, body, false),
                options, ReservationRecordsResult.class);
    }

    /**
     * Import reservations.
     *
     * For managers. Each row is one room, with the columns {@code reference}, {@code check_in}, {@code check_out}, {@code room_type},
     * {@code adults}, {@code total} and {@code status}, and optionally {@code children}, {@code name}, {@code email}, {@code phone}, {@code
     * country}, {@code paid},
     * {@code source} and {@code room}. No mail is sent and nothing is charged. A file with an error changes nothing, and neither
     * does a second run.
     *
     * Scope: {@code hotel:manage}.
     */
    public ReservationImportResult importReservations(String propertyId, ReservationImport body) {
        return importReservations(propertyId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationImportResult importReservations(String propertyId, ReservationImport body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/properties/{property_id}/reservations/import", List.of(propertyId), null, body, false),
                options, ReservationImportResult.class);
    }

    /**
     * Invite somebody to the staff of a property.
     *
     * By mail. The invitation is valid for 14 days; whoever accepts it gets the role.
     *
     * Scope: {@code hotel:manage}.
     */
    public void inviteStaff(String propertyId, InvitationCreate body) {
        inviteStaff(propertyId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void inviteStaff(String propertyId, InvitationCreate body, RequestOptions options) {
        transport.sendForBytes(
                new Call("POST", "/v1/properties/{property_id}/invitations", List.of(propertyId), null, body, false), options);
    }

    /**
     * List the arrivals of a date.
     *
     * Reservations with this check-in date that are held, confirmed, or checked in already. There is one page.
     *
     * Scope: {@code hotel:manage}.
     */
    public ReservationPage listArrivals(String propertyId, ListArrivalsParams params) {
        return listArrivals(propertyId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationPage listArrivals(String propertyId, ListArrivalsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties/{property_id}/arrivals", List.of(propertyId), params, null, false), options,
                ReservationPage.class);
    }

    /**
     * List the latest changes of the calendars.
     *
     * The latest 200 changes of rates, inventory and restrictions of all room types, the newest first. There is one
     * page.
     *
     * Scope: {@code hotel:manage}.
     */
    public CalendarChangePage listCalendarChanges(String propertyId) {
        return listCalendarChanges(propertyId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CalendarChangePage listCalendarChanges(String propertyId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties/{property_id}/calendar-changes", List.of(propertyId), null, null, false),
                options, CalendarChangePage.class);
    }

    /**
     * List the portals' calendar feeds.
     *
     * For managers. There is one page.
     *
     * Scope: {@code hotel:manage}.
     */
    public CalendarFeedPage listCalendarFeeds(String propertyId) {
        return listCalendarFeeds(propertyId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CalendarFeedPage listCalendarFeeds(String propertyId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties/{property_id}/feeds", List.of(propertyId), null, null, false), options,
                CalendarFeedPage.class);
    }

    /**
     * List the departures of a date.
     *
     * Reservations with this date of departure, early departures included. There is one page.
     *
     * Scope: {@code hotel:manage}.
     */
    public ReservationPage listDepartures(String propertyId, ListDeparturesParams params) {
        return listDepartures(propertyId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationPage listDepartures(String propertyId, ListDeparturesParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties/{property_id}/departures", List.of(propertyId), params, null, false), options,
                ReservationPage.class);
    }

    /**
     * List the in-house guests of a date.
     *
     * Reservations whose stay includes the night of this date. There is one page.
     *
     * Scope: {@code hotel:manage}.
     */
    public ReservationPage listInHouse(String propertyId, ListInHouseParams params) {
        return listInHouse(propertyId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationPage listInHouse(String propertyId, ListInHouseParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties/{property_id}/in-house", List.of(propertyId), params, null, false), options,
                ReservationPage.class);
    }

    /**
     * List the invoices of a property.
     *
     * With their credit notes, the newest first.
     *
     * Scope: {@code hotel:manage}.
     */
    public InvoicePage listInvoices(String propertyId) {
        return listInvoices(propertyId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public InvoicePage listInvoices(String propertyId, ListInvoicesParams params) {
        return listInvoices(propertyId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public InvoicePage listInvoices(String propertyId, ListInvoicesParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties/{property_id}/invoices", List.of(propertyId), params, null, false), options,
                InvoicePage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Invoice> listInvoicesAll(String propertyId, ListInvoicesParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/properties/{property_id}/invoices", List.of(propertyId), params, null, false),
                Invoice.class);
    }

    /**
     * List overdue arrivals.
     *
     * For the night audit: confirmed reservations with a check-in in the 60 days before the date whose guests are
     * neither checked in nor marked as no-shows. They stay confirmed until staff checks them in or, after the stay,
     * out, marks them as no-shows, or cancels them.
     *
     * Scope: {@code hotel:manage}.
     */
    public ReservationPage listOverdueArrivals(String propertyId, ListOverdueArrivalsParams params) {
        return listOverdueArrivals(propertyId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationPage listOverdueArrivals(String propertyId, ListOverdueArrivalsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties/{property_id}/overdue-arrivals", List.of(propertyId), params, null, false),
                options, ReservationPage.class);
    }

    /**
     * List unpaid payment links.
     *
     * Reservations with a {@code payment.request}, by check-in date: a charge has failed or needs the guest, or staff has
     * sent a link. There is one page.
     *
     * Scope: {@code hotel:manage}.
     */
    public ReservationPage listPaymentRequests(String propertyId) {
        return listPaymentRequests(propertyId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationPage listPaymentRequests(String propertyId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties/{property_id}/payment-requests", List.of(propertyId), null, null, false),
                options, ReservationPage.class);
    }

    /**
     * List the photos of a property.
     *
     * In their order, without those of other servers, which the property names itself. There is only one page.
     *
     * Scope: {@code hotel:manage}.
     */
    public PropertyPhotoPage listPhotos(String propertyId) {
        return listPhotos(propertyId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public PropertyPhotoPage listPhotos(String propertyId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties/{property_id}/photos", List.of(propertyId), null, null, false), options,
                PropertyPhotoPage.class);
    }

    /**
     * List the rooms.
     *
     * By number, with their condition and today's arrivals and departures: the cleaning list. It has no data about
     * guests, and all staff can read it. There is one page.
     *
     * Scope: {@code hotel:manage}.
     */
    public RoomPage listRooms(String propertyId) {
        return listRooms(propertyId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public RoomPage listRooms(String propertyId, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/properties/{property_id}/rooms", List.of(propertyId), null, null, false), options, RoomPage.class);
    }

    /**
     * Deliver a portal's reservation.
     *
     * Creates, changes or cancels it, with the portal's own prices. Safe to repeat, and in any order. Restrictions
     * do not apply. If no room is left, it is still recorded: {@code warnings} has {@code overbooked}, and the hotel is mailed.
     * Once the guest has arrived, a cancellation no longer changes the stay, and after the stay no revision does:
     * {@code warnings} then has {@code not_applied}.
     *
     * More than 60 nights or 10 rooms become several reservations, with the references {@code ID}, {@code ID/2} and so on. The
     * response is the first.
     *
     * Scope: {@code hotel:manage}.
     */
    public Reservation putChannelReservation(String propertyId, String channel, String externalId, ChannelReservation body) {
        return putChannelReservation(propertyId, channel, externalId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation putChannelReservation(
            String propertyId, String channel, String externalId, ChannelReservation body, RequestOptions options) {
        return transport.send(new Call("PUT", "/v1/properties/{property_id}/channel-reservations/{channel}/{external_id}",
                                      List.of(propertyId, channel, externalId), null, body, false),
                options, Reservation.class);
    }

    /**
     * Fetch a calendar feed now.
     *
     * The result is in the list of feeds within some seconds.
     *
     * Scope: {@code hotel:manage}.
     */
    public void refreshCalendarFeed(String propertyId, String feedId) {
        refreshCalendarFeed(propertyId, feedId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void refreshCalendarFeed(String propertyId, String feedId, RequestOptions options) {
        transport.sendForBytes(
                new Call("POST", "/v1/properties/{property_id}/feeds/{feed_id}/refresh", List.of(propertyId, feedId), null, null, false),
                options);
    }

    /**
     * Remove a member of staff.
     *
     * The user is signed out. Nobody can remove themselves: 409 {@code own-role}.
     *
     * Scope: {@code hotel:manage}.
     */
    public void removeStaffMember(String propertyId, String userId) {
        removeStaffMember(propertyId, userId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void removeStaffMember(String propertyId, String userId, RequestOptions options) {
        transport.sendForBytes(
                new Call("DELETE", "/v1/properties/{property_id}/staff/{user_id}", List.of(propertyId, userId), null, null, false),
                options);
    }

    /**
     * Replace the address of a room's calendar feed.
     *
     * The earlier address stops working.
     *
     * Scope: {@code hotel:manage}.
     */
    public RoomCalendarLink replaceRoomCalendarLink(String propertyId, String roomId) {
        return replaceRoomCalendarLink(propertyId, roomId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public RoomCalendarLink replaceRoomCalendarLink(String propertyId, String roomId, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/properties/{property_id}/rooms/{room_id}/calendar-link", List.of(propertyId, roomId),
                                      null, null, false),
                options, RoomCalendarLink.class);
    }

    /**
     * Take back an invitation.
     *
     * Without effect if there is none.
     *
     * Scope: {@code hotel:manage}.
     */
    public void revokeInvitation(String propertyId, String email) {
        revokeInvitation(propertyId, email, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void revokeInvitation(String propertyId, String email, RequestOptions options) {
        transport.sendForBytes(
                new Call("DELETE", "/v1/properties/{property_id}/invitations/{email}", List.of(propertyId, email), null, null, false),
                options);
    }

    /**
     * Set rates, inventory or restrictions for a range of nights.
     *
     * Applies to all nights or to none. An inventory below the rooms held and sold is refused; the problem names the
     * night.
     *
     * Scope: {@code hotel:manage}.
     */
    public void setCalendar(String propertyId, String roomTypeId, CalendarUpdate body) {
        setCalendar(propertyId, roomTypeId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void setCalendar(String propertyId, String roomTypeId, CalendarUpdate body, RequestOptions options) {
        transport.sendForBytes(new Call("PUT", "/v1/properties/{property_id}/room-types/{room_type_id}/calendar",
                                       List.of(propertyId, roomTypeId), null, body, false),
                options);
    }

    /**
     * Set rates, inventory or restrictions of many nights and room types.
     *
     * All updates apply, or none. They are one change, which can be undone. Each room type gets one {@code rates.updated}
     * event if its prices or restrictions are set, and one {@code availability.updated} event if its inventory or its
     * closed nights are.
     *
     * Scope: {@code hotel:manage}.
     */
    public void setCalendars(String propertyId, PropertyCalendarUpdate body) {
        setCalendars(propertyId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void setCalendars(String propertyId, PropertyCalendarUpdate body, RequestOptions options) {
        transport.sendForBytes(new Call("PUT", "/v1/properties/{property_id}/calendar", List.of(propertyId), null, body, false), options);
    }

    /**
     * Set the condition of a room.
     *
     * For housekeepers, receptionists and managers.
     *
     * Scope: {@code hotel:manage}.
     */
    public Room setRoomCondition(String propertyId, String roomId, RoomConditionUpdate body) {
        return setRoomCondition(propertyId, roomId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Room setRoomCondition(String propertyId, String roomId, RoomConditionUpdate body, RequestOptions options) {
        return transport.send(
                new Call("PUT", "/v1/properties/{property_id}/rooms/{room_id}/condition", List.of(propertyId, roomId), null, body, false),
                options, Room.class);
    }

    /**
     * Undo a change of a calendar.
     *
     * Its nights get the values that they had before. 409 {@code changed-later} if a later change concerns the same
     * nights: undo that one first. Repeating it changes nothing.
     *
     * Scope: {@code hotel:manage}.
     */
    public void undoCalendarChange(String propertyId, Long changeNumber) {
        undoCalendarChange(propertyId, changeNumber, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void undoCalendarChange(String propertyId, Long changeNumber, RequestOptions options) {
        transport.sendForBytes(new Call("DELETE", "/v1/properties/{property_id}/calendar-changes/{change_number}",
                                       List.of(propertyId, changeNumber), null, null, false),
                options);
    }

    /**
     * Change a property.
     *
     * Its reference and its currency cannot be changed. Rate plans follow the seasons and terms that they name.
     *
     * Scope: {@code hotel:manage}.
     */
    public Property update(String propertyId, PropertyUpdate body) {
        return update(propertyId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Property update(String propertyId, PropertyUpdate body, RequestOptions options) {
        return transport.send(
                new Call("PATCH", "/v1/properties/{property_id}", List.of(propertyId), null, body, false), options, Property.class);
    }

    /**
     * Change a photo.
     *
     * Its description, its room type, or its place among the photos of the property.
     *
     * Scope: {@code hotel:manage}.
     */
    public PropertyPhoto updatePhoto(String propertyId, String photoId, PropertyPhotoUpdate body) {
        return updatePhoto(propertyId, photoId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public PropertyPhoto updatePhoto(String propertyId, String photoId, PropertyPhotoUpdate body, RequestOptions options) {
        return transport.send(
                new Call("PATCH", "/v1/properties/{property_id}/photos/{photo_id}", List.of(propertyId, photoId), null, body, false),
                options, PropertyPhoto.class);
    }

    /**
     * Change a room.
     *
     * Its type can change under the same conditions under which it can be removed.
     *
     * Scope: {@code hotel:manage}.
     */
    public Room updateRoom(String propertyId, String roomId, RoomUpdate body) {
        return updateRoom(propertyId, roomId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Room updateRoom(String propertyId, String roomId, RoomUpdate body, RequestOptions options) {
        return transport.send(
                new Call("PATCH", "/v1/properties/{property_id}/rooms/{room_id}", List.of(propertyId, roomId), null, body, false), options,
                Room.class);
    }

    /**
     * Change a room type.
     *
     * A number of rooms below the rooms held or sold on a night is refused; the problem names the night.
     *
     * Scope: {@code hotel:manage}.
     */
    public Property updateRoomType(String propertyId, String roomTypeId, PropertyRoomTypeUpdate body) {
        return updateRoomType(propertyId, roomTypeId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Property updateRoomType(String propertyId, String roomTypeId, PropertyRoomTypeUpdate body, RequestOptions options) {
        return transport.send(new Call("PATCH", "/v1/properties/{property_id}/room-types/{room_type_id}", List.of(propertyId, roomTypeId),
                                      null, body, false),
                options, Property.class);
    }

    /**
     * Change the role of a member of staff.
     *
     * The user is signed out, so that new access tokens have the new role. Nobody can change their own: 409
     * {@code own-role}.
     *
     * Scope: {@code hotel:manage}.
     */
    public void updateStaffMember(String propertyId, String userId, StaffMemberUpdate body) {
        updateStaffMember(propertyId, userId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void updateStaffMember(String propertyId, String userId, StaffMemberUpdate body, RequestOptions options) {
        transport.sendForBytes(
                new Call("PATCH", "/v1/properties/{property_id}/staff/{user_id}", List.of(propertyId, userId), null, body, false), options);
    }
}
