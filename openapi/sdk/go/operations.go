// Code generated from the OpenAPI document by `make generate`. DO NOT EDIT.

package auberge

import (
	"context"
	"net/http"
	"net/url"
	"time"
)

// apiVersion is the version of the API that this package was made for. Newer servers behave as in this version.
const apiVersion = "2026-12-19"

type groups struct {
	AuthorizedApps   *AuthorizedApps
	Cities           *Cities
	Destinations     *Destinations
	Documents        *Documents
	Events           *Events
	Findings         *Findings
	Hotels           *Hotels
	Invoices         *Invoices
	Payments         *Payments
	Privacy          *Privacy
	Properties       *Properties
	Reservations     *Reservations
	Reviews          *Reviews
	Sessions         *Sessions
	Templates        *Templates
	TestClocks       *TestClocks
	Users            *Users
	WebhookEndpoints *WebhookEndpoints
}

func newGroups(client *Client) groups {
	return groups{
		AuthorizedApps:   &AuthorizedApps{client},
		Cities:           &Cities{client},
		Destinations:     &Destinations{client},
		Documents:        &Documents{client},
		Events:           &Events{client},
		Findings:         &Findings{client},
		Hotels:           &Hotels{client},
		Invoices:         &Invoices{client},
		Payments:         &Payments{client},
		Privacy:          &Privacy{client},
		Properties:       &Properties{client},
		Reservations:     &Reservations{client},
		Reviews:          &Reviews{client},
		Sessions:         &Sessions{client},
		Templates:        &Templates{client},
		TestClocks:       &TestClocks{client},
		Users:            &Users{client},
		WebhookEndpoints: &WebhookEndpoints{client},
	}
}

// AuthorizedApps has the operations of this group.
type AuthorizedApps struct{ client *Client }

// List: List authorized apps.
//
// Apps to which you have granted access to your account.
//
// Scope: `profile`.
func (group *AuthorizedApps) List(ctx context.Context, options ...Option) (*AuthorizedAppList, error) {
	return send[AuthorizedAppList](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/authorized-apps"),
	}, options)
}

// Revoke: Revoke an app's access.
//
// Ends all its sessions with your account. Its tokens become invalid within seconds.
//
// Scope: `profile`.
func (group *AuthorizedApps) Revoke(ctx context.Context, clientID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/authorized-apps/{client_id}", clientID),
	}, options)
}

// Cities has the operations of this group.
type Cities struct{ client *Client }

// ListCitiesParams are the parameters of Cities.List.
type ListCitiesParams struct {
	// A name or the beginning of one, optionally followed by a region or a country, such as `Paris, Texas`. If
	// omitted, the most populous cities are returned.
	Q string
	// The maximum number of items of the page.
	Limit int32
}

func (params *ListCitiesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "q", params.Q)
		set(query, "limit", params.Limit)
	}
	return query
}

// List: List cities.
//
// Returns the cities that a text can mean: whole names and beginnings of names in any language or script,
// regions, and codes of airports. Names in English, in the local language, and in the languages of
// `Accept-Language` come before names in other languages, and cities with hotels before others. Names with
// typing errors are found if nothing else matches. Smaller towns are listed while a hotel names them. There is
// only one page.
func (group *Cities) List(ctx context.Context, params *ListCitiesParams, options ...Option) (*CityMatchPage, error) {
	return send[CityMatchPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/cities"),
		query:  params.query(),
	}, options)
}

// Destinations has the operations of this group.
type Destinations struct{ client *Client }

// ListDestinationsParams are the parameters of Destinations.List.
type ListDestinationsParams struct {
	// A name or the beginning of one. If omitted, large cities are returned.
	Q string
	// The maximum number of items of the page.
	Limit int32
}

func (params *ListDestinationsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "q", params.Q)
		set(query, "limit", params.Limit)
	}
	return query
}

// List: List destinations.
//
// Returns the cities, regions and hotels that a text can mean, the most likely one first: the suggestions of a
// search box. Case and accents are ignored. The words of a hotel's name may be in any order, and may be followed
// by its town. There is only one page.
func (group *Destinations) List(ctx context.Context, params *ListDestinationsParams, options ...Option) (*DestinationPage, error) {
	return send[DestinationPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/destinations"),
		query:  params.query(),
	}, options)
}

// Documents has the operations of this group.
type Documents struct{ client *Client }

// Create: Render a document.
//
// The same template and data give the same file, byte for byte. The built-in templates (`confirmation`,
// `receipt`, …) are rendered by the services whose data they show. A caller with the scope `templates:manage`
// gets a preview of them, which is marked as one on each page; for all others they are refused (403).
//
// Scope: `documents`.
func (group *Documents) Create(ctx context.Context, body *DocumentCreate, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/documents"),
		body:   optional(body),
	}, options)
}

// Events has the operations of this group.
type Events struct{ client *Client }

// ListEventsParams are the parameters of Events.List.
type ListEventsParams struct {
	// Only events of these types, separated by commas, such as `reservation.confirmed,reservation.cancelled`
	Types string
	// Only events of this hotel
	HotelID string
	// Only events after this one (`evt_…`)
	After string
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListEventsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "types", params.Types)
		set(query, "hotel_id", params.HotelID)
		set(query, "after", params.After)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List events.
//
// Events about the objects that you may see, oldest first and without gaps, for 30 days: your reservations and
// payments (`reservation.*`, `payment.*`, `refund.*`), your account (`user.*`), and all of the hotels whose
// bookings you handle, also `availability.updated`, `rates.updated`, `hotel.created` and `hotel.updated`. Events
// of one object are in the order in which they happened.
//
// To follow the feed, read pages until `next_cursor` is null, then ask again with `after` set to the
// `last_event_id` that you got. Or send `Accept: text/event-stream`: new events are then sent as they happen
// (server-sent events), beginning after `Last-Event-ID` or `after`, or now. The stream ends when the access
// token expires: connect again with a new token and `Last-Event-ID`, and you miss nothing.
//
// Scope: `reservations:read`.
func (group *Events) List(ctx context.Context, params *ListEventsParams, options ...Option) (*EventPage, error) {
	return send[EventPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/events"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *Events) ListAll(ctx context.Context, params *ListEventsParams, options ...Option) *Iterator[Event] {
	var page ListEventsParams
	if params != nil {
		page = *params
	}
	return &Iterator[Event]{next: func(cursor string) ([]Event, *string, error) {
		if cursor != "" {
			page.Cursor = cursor
		}
		result, err := group.List(ctx, &page, options...)
		if err != nil {
			return nil, nil, err
		}
		return result.Items, result.NextCursor, nil
	}}
}

// Findings has the operations of this group.
type Findings struct{ client *Client }

// Get: Get a finding.
//
// With the stay and the guest. If the booking was lost, they are read from the bank.
//
// Scope: `hotel:manage`.
func (group *Findings) Get(ctx context.Context, paymentID string, options ...Option) (*Finding, error) {
	return send[Finding](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/findings/{payment_id}", paymentID),
	}, options)
}

// ListFindingsParams are the parameters of Findings.List.
type ListFindingsParams struct {
	// Only findings that have not ended
	Open *bool
	// Only findings of guests whose paid booking or payment was lost
	GuestAffected *bool
	// Only if found, ended or mailed at or after this instant
	UpdatedSince time.Time
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListFindingsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "open", params.Open)
		set(query, "guest_affected", params.GuestAffected)
		set(query, "updated_since", params.UpdatedSince)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List findings.
//
// The bank, payments and reservations are compared every hour by default, and at once after a loss of data. They
// differ when a group was recovered from a replica that lagged, or a backup was restored. Newest first: those of
// your hotels, or all for an administrator.
//
// Scope: `hotel:manage`.
func (group *Findings) List(ctx context.Context, params *ListFindingsParams, options ...Option) (*FindingPage, error) {
	return send[FindingPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/findings"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *Findings) ListAll(ctx context.Context, params *ListFindingsParams, options ...Option) *Iterator[Finding] {
	var page ListFindingsParams
	if params != nil {
		page = *params
	}
	return &Iterator[Finding]{next: func(cursor string) ([]Finding, *string, error) {
		if cursor != "" {
			page.Cursor = cursor
		}
		result, err := group.List(ctx, &page, options...)
		if err != nil {
			return nil, nil, err
		}
		return result.Items, result.NextCursor, nil
	}}
}

// MailGuest: Email the guest of a finding.
//
// Tells a guest that their booking or payment was lost, in their language. Repeating it sends no second email.
//
// Scope: `hotel:manage`.
func (group *Findings) MailGuest(ctx context.Context, paymentID string, options ...Option) (*Finding, error) {
	return send[Finding](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/findings/{payment_id}/mail", paymentID),
	}, options)
}

// Resolve: Resolve a finding.
//
// Records how staff resolved a finding that `needs_staff`. No money moves: to refund a lost booking, create a
// refund of its payment instead, which ends the finding. Repeating it changes nothing.
//
// Scope: `hotel:manage`.
func (group *Findings) Resolve(ctx context.Context, paymentID string, body *FindingResolve, options ...Option) (*Finding, error) {
	return send[Finding](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/findings/{payment_id}/resolve", paymentID),
		body:   optional(body),
	}, options)
}

// Hotels has the operations of this group.
type Hotels struct{ client *Client }

// Get: Get a hotel.
//
// Returns a hotel with its room types and rate plans. Prices for dates are part of offers.
func (group *Hotels) Get(ctx context.Context, hotelID string, options ...Option) (*Hotel, error) {
	return send[Hotel](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}", hotelID),
	}, options)
}

// ListHotelsParams are the parameters of Hotels.List.
type ListHotelsParams struct {
	// The id of a city (`cty_…`) or a region (`rgn_…`), or a whole name: the most likely place of that name. Any
	// other text selects none; the problem has the likely places as `candidates`. Either `city` or `near` is
	// required.
	City string
	// A point to search around, as latitude and longitude: `46.02,7.75`. The nearest hotels are recommended.
	Near string
	// The radius around `near`, in kilometres. The default is 25.
	RadiusKm float64
	// The check-in date. Requires `check_out`.
	CheckIn string
	// The check-out date, at most 60 nights after `check_in`.
	CheckOut string
	// The number of guests in all rooms together, at least one for each room. If omitted, two, or one for each room
	// if there are more rooms.
	Guests int32
	// The age of each child among the guests, separated by commas: `4,9`. Tourist taxes can depend on it.
	Children string
	// The number of rooms, all of one room type.
	Rooms int32
	// The lowest total, in minor units of the hotel's currency: `20050` for 200.50 EUR. Without dates, the lowest
	// price of a night.
	MinPrice int64
	// The highest total, in minor units of the hotel's currency: `20050` for 200.50 EUR. Without dates, the highest
	// price of a night.
	MaxPrice int64
	// The accepted numbers of stars, separated by commas, such as `4,5`.
	Stars string
	// The required amenities, separated by commas, such as `wifi,pool`.
	Amenities string
	// Whether only offers are considered whose cancellation is free until a later time than now. Without dates,
	// hotels with such a rate plan are returned.
	FreeCancellation *bool
	// Whether the response has `count`, the number of hotels on all pages.
	Count *bool
	// The sort order. The default is `recommended`.
	Sort HotelSort
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListHotelsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "city", params.City)
		set(query, "near", params.Near)
		set(query, "radius_km", params.RadiusKm)
		set(query, "check_in", params.CheckIn)
		set(query, "check_out", params.CheckOut)
		set(query, "guests", params.Guests)
		set(query, "children", params.Children)
		set(query, "rooms", params.Rooms)
		set(query, "min_price", params.MinPrice)
		set(query, "max_price", params.MaxPrice)
		set(query, "stars", params.Stars)
		set(query, "amenities", params.Amenities)
		set(query, "free_cancellation", params.FreeCancellation)
		set(query, "count", params.Count)
		set(query, "sort", params.Sort)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List hotels of a place.
//
// With dates, returns the hotels that have available rooms, each with its cheapest offer. The total includes all
// mandatory taxes except `taxes_at_hotel`, and equals the total of the offer. Without dates, returns all hotels
// with their lowest price of a night. In a region or around a point, at most 5,000 hotels are considered: the
// best rated or the nearest ones.
func (group *Hotels) List(ctx context.Context, params *ListHotelsParams, options ...Option) (*HotelList, error) {
	return send[HotelList](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *Hotels) ListAll(ctx context.Context, params *ListHotelsParams, options ...Option) *Iterator[HotelItem] {
	var page ListHotelsParams
	if params != nil {
		page = *params
	}
	return &Iterator[HotelItem]{next: func(cursor string) ([]HotelItem, *string, error) {
		if cursor != "" {
			page.Cursor = cursor
		}
		result, err := group.List(ctx, &page, options...)
		if err != nil {
			return nil, nil, err
		}
		return result.Items, result.NextCursor, nil
	}}
}

// ListNightPricesParams are the parameters of Hotels.ListNightPrices.
type ListNightPricesParams struct {
	// The first night
	// Required.
	From string
	// The last night, included
	// Required.
	To string
	// The number of guests in all rooms together, at least one for each room. If omitted, two, or one for each room
	// if there are more rooms.
	Guests int32
	// The age of each child among the guests, separated by commas: `4,9`. Tourist taxes can depend on it.
	Children string
	// The number of rooms, all of one room type.
	Rooms int32
}

func (params *ListNightPricesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
		set(query, "to", params.To)
		set(query, "guests", params.Guests)
		set(query, "children", params.Children)
		set(query, "rooms", params.Rooms)
	}
	return query
}

// ListNightPrices: List the lowest prices of a hotel by night.
//
// One item for each night, for a calendar. The total of a stay can be higher than the sum of its nights, because
// all of them are in one room type and rate plan: see `GET /v1/hotels/{hotel_id}/offers`. At most 62 nights.
func (group *Hotels) ListNightPrices(ctx context.Context, hotelID string, params *ListNightPricesParams, options ...Option) (*HotelNightPage, error) {
	return send[HotelNightPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/prices", hotelID),
		query:  params.query(),
	}, options)
}

// ListOffersParams are the parameters of Hotels.ListOffers.
type ListOffersParams struct {
	// The check-in date, local to the hotel
	// Required.
	CheckIn string
	// The check-out date
	// Required.
	CheckOut string
	// The number of guests in all rooms together, at least one for each room. If omitted, two, or one for each room
	// if there are more rooms; with `reservation_id`, the booked adults and the children.
	Guests int32
	// The age of each child among the guests, separated by commas: `4,9`. Prices and tourist taxes can depend on it.
	// If omitted with `reservation_id`, the children stay, unless `guests` leaves no adult beside them.
	Children string
	// The number of rooms. If omitted, one; with `reservation_id`, as booked.
	Rooms int32
	// A reservation of yours at this hotel whose stay you want to change. It keeps all that the request does not
	// name. Its own rooms count as available, and nights that it keeps in the same room type and rate plan keep
	// their price. Needs an access token.
	ReservationID string
	// With `reservation_id`: the one room that changes. Dates, guests and children are then those of this room, and
	// each offer is for the whole reservation. Without it, a reservation of different rooms has one offer: the same
	// rooms for these dates.
	StayID string
	// A promotion code of the hotel; 422 if it is not valid for this stay or is used up, and 429 after ten wrong
	// codes from one address. With `reservation_id`, the reservation's own code applies if this is omitted.
	PromoCode string
	// Extras to include in each offer: ids from the hotel's `extras` separated by commas, each with an optional
	// quantity after a colon. With `reservation_id`, they replace the reservation's extras, and `none` removes
	// these.
	Extras string
	// For staff: also lists rooms that restrictions or closed nights exclude. They are booked with an
	// `override_reason`.
	OverrideRestrictions *bool
}

func (params *ListOffersParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "check_in", params.CheckIn)
		set(query, "check_out", params.CheckOut)
		set(query, "guests", params.Guests)
		set(query, "children", params.Children)
		set(query, "rooms", params.Rooms)
		set(query, "reservation_id", params.ReservationID)
		set(query, "stay_id", params.StayID)
		set(query, "promo_code", params.PromoCode)
		set(query, "extras", params.Extras)
		set(query, "override_restrictions", params.OverrideRestrictions)
	}
	return query
}

// ListOffers: List the offers of a hotel for a stay.
//
// One item for each room type and rate plan that fits and is available. Each is a sealed quote of price, taxes
// and cancellation policy, valid for 30 minutes. It does not hold the room. For 2 to 4 rooms and up to 10
// guests, the last item is the cheapest combination of different rooms, if it costs less than all equal ones:
// see `parts`.
func (group *Hotels) ListOffers(ctx context.Context, hotelID string, params *ListOffersParams, options ...Option) (*OfferPage, error) {
	return send[OfferPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/offers", hotelID),
		query:  params.query(),
	}, options)
}

// ListReviewsParams are the parameters of Hotels.ListReviews.
type ListReviewsParams struct {
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListReviewsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListReviews: List the reviews of a hotel.
//
// Published reviews, the latest first. The hotel's `rating` is their mean as soon as there are three; until then
// it is the rating with which the hotel was imported.
func (group *Hotels) ListReviews(ctx context.Context, hotelID string, params *ListReviewsParams, options ...Option) (*ReviewPage, error) {
	return send[ReviewPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/reviews", hotelID),
		query:  params.query(),
	}, options)
}

// ListReviewsAll returns what ListReviews returns, from all pages. Pages are read when they are needed.
func (group *Hotels) ListReviewsAll(ctx context.Context, hotelID string, params *ListReviewsParams, options ...Option) *Iterator[Review] {
	var page ListReviewsParams
	if params != nil {
		page = *params
	}
	return &Iterator[Review]{next: func(cursor string) ([]Review, *string, error) {
		if cursor != "" {
			page.Cursor = cursor
		}
		result, err := group.ListReviews(ctx, hotelID, &page, options...)
		if err != nil {
			return nil, nil, err
		}
		return result.Items, result.NextCursor, nil
	}}
}

// Invoices has the operations of this group.
type Invoices struct{ client *Client }

// Cancel: Cancel an invoice with a credit note.
//
// Its charges can then be invoiced again, for example with another address. No money is refunded, and the folio
// does not change. Repeating it returns the same credit note.
//
// Scope: `hotel:manage`.
func (group *Invoices) Cancel(ctx context.Context, invoiceID string, options ...Option) (*Invoice, error) {
	return send[Invoice](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/invoices/{invoice_id}/credit-note", invoiceID),
	}, options)
}

// Get: Get an invoice or a credit note.
//
// Scope: `reservations:read`.
func (group *Invoices) Get(ctx context.Context, invoiceID string, options ...Option) (*Invoice, error) {
	return send[Invoice](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/invoices/{invoice_id}", invoiceID),
	}, options)
}

// GetDocument: Get an invoice as PDF.
//
// A PDF/A-3 with the XML inside (Factur-X, ZUGFeRD; profile EN 16931).
//
// Scope: `reservations:read`.
func (group *Invoices) GetDocument(ctx context.Context, invoiceID string, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/invoices/{invoice_id}/invoice.pdf", invoiceID),
	}, options)
}

// GetXml: Get an invoice as XML.
//
// EN 16931, in the syntax UN/CEFACT Cross Industry Invoice.
//
// Scope: `reservations:read`.
func (group *Invoices) GetXml(ctx context.Context, invoiceID string, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/invoices/{invoice_id}/invoice.xml", invoiceID),
	}, options)
}

// Payments has the operations of this group.
type Payments struct{ client *Client }

// Cancel: Cancel an open payment.
//
// Abandons a payment that is `processing` or `requires_action`, so that another card can be used at once. Waits
// up to nine seconds for the bank. The payment has then `failed` with the code `cancelled`, or has `succeeded`
// if the card was charged before. A payment that has failed is returned as it is; one that had succeeded is
// refused: cancel the reservation instead.
//
// Scope: `payments:write`.
func (group *Payments) Cancel(ctx context.Context, paymentID string, options ...Option) (*Payment, error) {
	return send[Payment](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/payments/{payment_id}/cancel", paymentID),
	}, options)
}

// Create: Pay for a reservation.
//
// Waits up to nine seconds for the bank, or as long as `Prefer: wait=SECONDS` allows if that is less. A declined
// card is a payment with the status `failed`, returned with 201. A payment with the status `processing` can be
// read again later. While a payment of the reservation is open, another one is refused with its id as
// `payment_id`: complete it, or cancel it to use another card. The cards that a guest or an address tries in an
// hour are limited (429), and so are failed payments in a row (409 `too-many-attempts`). A reservation with a
// total of 0 is confirmed without a payment; paying for it is 409 `not-payable`.
//
// Without an `amount`, a held reservation is charged its `payment.now`: the total or a deposit. A deposit also
// saves the card for the rest and for fees. If nothing is due now, the payment is for 0 and only saves the card.
// The total is always accepted too.
//
// Once a payment is `succeeded`, every read of its reservation shows it.
//
// A confirmed reservation can have any number of payments, each up to the amount that is due. Staff of the hotel
// can record payments made at the hotel, with the payment method `cash`, `card_terminal` or `bank_transfer`.
//
// Scope: `payments:write`.
func (group *Payments) Create(ctx context.Context, body *PaymentCreate, options ...Option) (*Payment, error) {
	return send[Payment](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/payments"),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// CreateRefund: Refund a payment.
//
// For staff of the hotel and administrators. The folio gets a discount of the same amount, unless it is a
// `correction`. Cancellations and changes are refunded automatically.
//
// Scope: `hotel:manage`.
func (group *Payments) CreateRefund(ctx context.Context, paymentID string, body *RefundCreate, options ...Option) (*Refund, error) {
	return send[Refund](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/payments/{payment_id}/refunds", paymentID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Get: Get a payment.
//
// For its owner, staff of the hotel and administrators. Read it again while it is `processing`.
//
// Scope: `payments:read`.
func (group *Payments) Get(ctx context.Context, paymentID string, options ...Option) (*Payment, error) {
	return send[Payment](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/payments/{payment_id}", paymentID),
	}, options)
}

// GetCreditNote: Get a credit note as PDF.
//
// The document that the guest got with the mail about the refund.
//
// Scope: `payments:read`.
func (group *Payments) GetCreditNote(ctx context.Context, paymentID string, number string, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/payments/{payment_id}/credit-notes/{number}/credit-note.pdf", paymentID, number),
	}, options)
}

// GetReceipt: Get the receipt as PDF.
//
// Scope: `payments:read`.
func (group *Payments) GetReceipt(ctx context.Context, paymentID string, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/payments/{payment_id}/receipt.pdf", paymentID),
	}, options)
}

// ListPaymentsParams are the parameters of Payments.List.
type ListPaymentsParams struct {
	// Only payments of this reservation
	ReservationID string
	// Only payments to this hotel
	HotelID string
	// Only with this status
	Status PaymentStatus
	// Only payments on which staff has to act, see `attention`: a refund failed, or the bank captured a wrong amount
	NeedsAttention *bool
	// Only if changed at or after this instant. A page may then have few items, or none, and still have a next page.
	UpdatedSince time.Time
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListPaymentsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "reservation_id", params.ReservationID)
		set(query, "hotel_id", params.HotelID)
		set(query, "status", params.Status)
		set(query, "needs_attention", params.NeedsAttention)
		set(query, "updated_since", params.UpdatedSince)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List payments.
//
// Newest first: your own, those of your hotels, or all for an administrator.
//
// Scope: `payments:read`.
func (group *Payments) List(ctx context.Context, params *ListPaymentsParams, options ...Option) (*PaymentPage, error) {
	return send[PaymentPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/payments"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *Payments) ListAll(ctx context.Context, params *ListPaymentsParams, options ...Option) *Iterator[Payment] {
	var page ListPaymentsParams
	if params != nil {
		page = *params
	}
	return &Iterator[Payment]{next: func(cursor string) ([]Payment, *string, error) {
		if cursor != "" {
			page.Cursor = cursor
		}
		result, err := group.List(ctx, &page, options...)
		if err != nil {
			return nil, nil, err
		}
		return result.Items, result.NextCursor, nil
	}}
}

// ListCreditNotes: List the credit notes of a payment.
//
// A refund that succeeds gets a credit note with a number of its own; the receipt is never changed. If the bank
// returns the money of a refund later, another credit note `reverses` the first one.
//
// Scope: `payments:read`.
func (group *Payments) ListCreditNotes(ctx context.Context, paymentID string, options ...Option) (*CreditNotePage, error) {
	return send[CreditNotePage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/payments/{payment_id}/credit-notes", paymentID),
	}, options)
}

// RetryRefund: Retry a refund that failed.
//
// For staff of the hotel and administrators. Makes a new refund with the same amount and reason, and names it in
// `retried_as` of the one that failed. Retrying that one again returns the same new refund.
//
// Scope: `hotel:manage`.
func (group *Payments) RetryRefund(ctx context.Context, paymentID string, refundID string, options ...Option) (*Refund, error) {
	return send[Refund](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/payments/{payment_id}/refunds/{refund_id}/retry", paymentID, refundID),
	}, options)
}

// SettleRefund: Settle a refund that failed.
//
// For staff of the hotel and administrators, who have paid the guest in another way, for example by bank
// transfer. The refund counts as succeeded from then on.
//
// Scope: `hotel:manage`.
func (group *Payments) SettleRefund(ctx context.Context, paymentID string, refundID string, body *RefundSettle, options ...Option) (*Payment, error) {
	return send[Payment](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/payments/{payment_id}/refunds/{refund_id}/settle", paymentID, refundID),
		body:   optional(body),
	}, options)
}

// Privacy has the operations of this group.
type Privacy struct{ client *Client }

// ErasePersonalData: Erase a person's data.
//
// Anonymises everything that the caller's export of this address has, receipts included, and removes the
// reviews. This cannot be undone. Amounts, dates and documents with a buyer's address stay. Refused while a stay
// is still to come. The old bytes leave the disks within 24 hours, or with `vacuumCluster`. Safe to retry.
//
// Scope: `hotel:manage`.
func (group *Privacy) ErasePersonalData(ctx context.Context, body *PrivacyRequest, options ...Option) (*PrivacyErasure, error) {
	return send[PrivacyErasure](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/privacy/erasures"),
		body:   optional(body),
	}, options)
}

// ExportPersonalData: Export a person's data.
//
// Managers get the reservations of their properties with this address, and their payments and reviews.
// Administrators get those of all properties, and the account. People need a recent sign-in. An unknown address
// has an empty export.
//
// Scope: `hotel:manage`.
func (group *Privacy) ExportPersonalData(ctx context.Context, body *PrivacyRequest, options ...Option) (*PrivacyExport, error) {
	return send[PrivacyExport](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/privacy/exports"),
		body:   optional(body),
	}, options)
}

// Properties has the operations of this group.
type Properties struct{ client *Client }

// AddCalendarFeed: Read a portal's calendar feed.
//
// It is fetched now and every 15 minutes. Its bookings become reservations without a guest or a price, and are
// cancelled when they leave the feed. A file that cannot be read changes nothing. Repeating the request returns
// the same feed.
//
// Scope: `hotel:manage`.
func (group *Properties) AddCalendarFeed(ctx context.Context, propertyID string, body *CalendarFeedCreate, options ...Option) (*CalendarFeed, error) {
	return send[CalendarFeed](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/properties/{property_id}/feeds", propertyID),
		body:   optional(body),
	}, options)
}

// BookForGuest: Book for a guest.
//
// For staff, by phone or at the desk. The reservation belongs to the hotel. A guest who pays at the hotel is
// booked at once; record the payment with `POST /v1/payments` and the payment method `cash`, `card_terminal` or
// `bank_transfer`. Refused like other reservations: 409 `sold-out`, `stop-sell`, `stay-restricted` or
// `inactive`, 410 `offer-expired`.
//
// Scope: `hotel:manage`.
func (group *Properties) BookForGuest(ctx context.Context, propertyID string, body *DeskReservationCreate, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/properties/{property_id}/reservations", propertyID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Create: Create a property.
//
// With its room types and rate plans. The id follows from the `reference`, which must be new: 409
// `reference-taken` otherwise.
//
// Scope: `hotel:manage`.
func (group *Properties) Create(ctx context.Context, body *PropertyCreate, options ...Option) (*Property, error) {
	return send[Property](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/properties"),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// CreatePhoto: Add a photo to a property.
//
// It is stored as JPEG, in up to three widths and without metadata such as the place where it was taken. A
// property has at most 60 photos, with those of its room types. A file that the property has already is not
// added again.
//
// Scope: `hotel:manage`.
func (group *Properties) CreatePhoto(ctx context.Context, propertyID string, body *PropertyPhotoCreate, options ...Option) (*PropertyPhoto, error) {
	return send[PropertyPhoto](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/properties/{property_id}/photos", propertyID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// CreateRoom: Add a room.
//
// Confirmed stays get rooms automatically. The inventory stays that of the room type, however many rooms have a
// number.
//
// Scope: `hotel:manage`.
func (group *Properties) CreateRoom(ctx context.Context, propertyID string, body *RoomCreate, options ...Option) (*Room, error) {
	return send[Room](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/properties/{property_id}/rooms", propertyID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// CreateRoomOutage: Take a room out of order.
//
// Each night takes one room of the inventory, and the room's stays get other rooms. 409 `sold-out` if a night
// has no room left; 409 `room-taken` if guests are in it, or staff has chosen it for a stay.
//
// Scope: `hotel:manage`.
func (group *Properties) CreateRoomOutage(ctx context.Context, propertyID string, roomID string, body *RoomOutageCreate, options ...Option) (*Room, error) {
	return send[Room](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/properties/{property_id}/rooms/{room_id}/outages", propertyID, roomID),
		body:   optional(body),
	}, options)
}

// CreateRoomType: Add a room type.
//
// Returns the property. `Location` has the path of the room type.
//
// Scope: `hotel:manage`.
func (group *Properties) CreateRoomType(ctx context.Context, propertyID string, body *PropertyRoomTypeCreate, options ...Option) (*Property, error) {
	return send[Property](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/properties/{property_id}/room-types", propertyID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// DeleteCalendarFeed: Stop reading a calendar feed.
//
// Its reservations stay.
//
// Scope: `hotel:manage`.
func (group *Properties) DeleteCalendarFeed(ctx context.Context, propertyID string, feedID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/properties/{property_id}/feeds/{feed_id}", propertyID, feedID),
	}, options)
}

// DeletePhoto: Remove a photo.
//
// Its files are deleted as well.
//
// Scope: `hotel:manage`.
func (group *Properties) DeletePhoto(ctx context.Context, propertyID string, photoID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/properties/{property_id}/photos/{photo_id}", propertyID, photoID),
	}, options)
}

// DeleteRoom: Remove a room.
//
// Its stays get other rooms. 409 `room-taken` while guests are in it, or staff has chosen it for a stay.
//
// Scope: `hotel:manage`.
func (group *Properties) DeleteRoom(ctx context.Context, propertyID string, roomID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/properties/{property_id}/rooms/{room_id}", propertyID, roomID),
	}, options)
}

// EndRoomOutage: Return a room to service.
//
// Nights that are over stay out of order. Repeating it changes nothing.
//
// Scope: `hotel:manage`.
func (group *Properties) EndRoomOutage(ctx context.Context, propertyID string, roomID string, firstNight string, options ...Option) (*Room, error) {
	return send[Room](ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/properties/{property_id}/rooms/{room_id}/outages/{first_night}", propertyID, roomID, firstNight),
	}, options)
}

// Export: Export a property.
//
// One line for `auberge import hotels`. Its invoices continue after the last number here.
//
// Scope: `hotel:manage`.
func (group *Properties) Export(ctx context.Context, propertyID string, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/properties/{property_id}/export/hotel.jsonl", propertyID),
	}, options)
}

// ExportInvoicesParams are the parameters of Properties.ExportInvoices.
type ExportInvoicesParams struct {
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ExportInvoicesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ExportInvoices: Export invoices.
//
// With their credit notes, the newest first, in the form that an import takes over unchanged.
//
// Scope: `hotel:manage`.
func (group *Properties) ExportInvoices(ctx context.Context, propertyID string, params *ExportInvoicesParams, options ...Option) (*InvoiceRecordPage, error) {
	return send[InvoiceRecordPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/properties/{property_id}/export/invoices", propertyID),
		query:  params.query(),
	}, options)
}

// ExportInvoicesAll returns what ExportInvoices returns, from all pages. Pages are read when they are needed.
func (group *Properties) ExportInvoicesAll(ctx context.Context, propertyID string, params *ExportInvoicesParams, options ...Option) *Iterator[InvoiceRecord] {
	var page ExportInvoicesParams
	if params != nil {
		page = *params
	}
	return &Iterator[InvoiceRecord]{next: func(cursor string) ([]InvoiceRecord, *string, error) {
		if cursor != "" {
			page.Cursor = cursor
		}
		result, err := group.ExportInvoices(ctx, propertyID, &page, options...)
		if err != nil {
			return nil, nil, err
		}
		return result.Items, result.NextCursor, nil
	}}
}

// ExportReservationsParams are the parameters of Properties.ExportReservations.
type ExportReservationsParams struct {
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ExportReservationsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ExportReservations: Export reservations.
//
// All that were confirmed, by check-in date, with their guests, charges, payments and notes.
//
// Scope: `hotel:manage`.
func (group *Properties) ExportReservations(ctx context.Context, propertyID string, params *ExportReservationsParams, options ...Option) (*ReservationRecordPage, error) {
	return send[ReservationRecordPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/properties/{property_id}/export/reservations", propertyID),
		query:  params.query(),
	}, options)
}

// ExportReservationsAll returns what ExportReservations returns, from all pages. Pages are read when they are needed.
func (group *Properties) ExportReservationsAll(ctx context.Context, propertyID string, params *ExportReservationsParams, options ...Option) *Iterator[ReservationRecord] {
	var page ExportReservationsParams
	if params != nil {
		page = *params
	}
	return &Iterator[ReservationRecord]{next: func(cursor string) ([]ReservationRecord, *string, error) {
		if cursor != "" {
			page.Cursor = cursor
		}
		result, err := group.ExportReservations(ctx, propertyID, &page, options...)
		if err != nil {
			return nil, nil, err
		}
		return result.Items, result.NextCursor, nil
	}}
}

// Get: Get a property.
//
// With all of its room types and rate plans, including those that are off sale.
//
// Scope: `hotel:manage`.
func (group *Properties) Get(ctx context.Context, propertyID string, options ...Option) (*Property, error) {
	return send[Property](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/properties/{property_id}", propertyID),
	}, options)
}

// GetCalendarParams are the parameters of Properties.GetCalendar.
type GetCalendarParams struct {
	// The first night
	// Required.
	From string
	// The last night, included
	// Required.
	To string
}

func (params *GetCalendarParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
		set(query, "to", params.To)
	}
	return query
}

// GetCalendar: Get the calendar of a room type.
//
// One item for each night: rates, inventory, restrictions, and the rooms that are held or sold. At most 732
// nights.
//
// Scope: `hotel:manage`.
func (group *Properties) GetCalendar(ctx context.Context, propertyID string, roomTypeID string, params *GetCalendarParams, options ...Option) (*CalendarNightPage, error) {
	return send[CalendarNightPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/properties/{property_id}/room-types/{room_type_id}/calendar", propertyID, roomTypeID),
		query:  params.query(),
	}, options)
}

// GetPropertyCalendarParams are the parameters of Properties.GetCalendars.
type GetPropertyCalendarParams struct {
	// The first night
	// Required.
	From string
	// The last night, included
	// Required.
	To string
}

func (params *GetPropertyCalendarParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
		set(query, "to", params.To)
	}
	return query
}

// GetCalendars: Get the calendar of all room types.
//
// Rates, availability and restrictions for at most 732 nights. There is one page.
//
// Scope: `hotel:manage`.
func (group *Properties) GetCalendars(ctx context.Context, propertyID string, params *GetPropertyCalendarParams, options ...Option) (*RoomTypeCalendarPage, error) {
	return send[RoomTypeCalendarPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/properties/{property_id}/calendar", propertyID),
		query:  params.query(),
	}, options)
}

// GetNightAudit: Get the night audit.
//
// A business day ends by itself, at the property's `day_end_time`. This lists the decisions that are left:
// guests who have neither arrived nor left, stays without a room, unpaid amounts and overbooked nights.
//
// Scope: `hotel:manage`.
func (group *Properties) GetNightAudit(ctx context.Context, propertyID string, options ...Option) (*NightAudit, error) {
	return send[NightAudit](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/properties/{property_id}/night-audit", propertyID),
	}, options)
}

// GetPerformanceReportParams are the parameters of Properties.GetPerformanceReport.
type GetPerformanceReportParams struct {
	// The first night
	// Required.
	From string
	// The last night, included
	// Required.
	To string
}

func (params *GetPerformanceReportParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
		set(query, "to", params.To)
	}
	return query
}

// GetPerformanceReport: Get occupancy and revenue by day.
//
// At most 732 days, past or future, on one page. With `Accept: text/csv`, amounts have decimals.
//
// Scope: `hotel:manage`.
func (group *Properties) GetPerformanceReport(ctx context.Context, propertyID string, params *GetPerformanceReportParams, options ...Option) (*PerformanceDayPage, error) {
	return send[PerformanceDayPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/properties/{property_id}/reports/performance", propertyID),
		query:  params.query(),
	}, options)
}

// GetReportDocumentParams are the parameters of Properties.GetReportDocument.
type GetReportDocumentParams struct {
	// The first night
	// Required.
	From string
	// The last night, included
	// Required.
	To string
}

func (params *GetReportDocumentParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
		set(query, "to", params.To)
	}
	return query
}

// GetReportDocument: Get the report of a period as PDF.
//
// Scope: `hotel:manage`.
func (group *Properties) GetReportDocument(ctx context.Context, propertyID string, params *GetReportDocumentParams, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/properties/{property_id}/reports/summary.pdf", propertyID),
		query:  params.query(),
	}, options)
}

// GetRoom: Get a room.
//
// Scope: `hotel:manage`.
func (group *Properties) GetRoom(ctx context.Context, propertyID string, roomID string, options ...Option) (*Room, error) {
	return send[Room](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/properties/{property_id}/rooms/{room_id}", propertyID, roomID),
	}, options)
}

// GetRoomCalendar: Get a room's calendar feed.
//
// iCalendar (RFC 5545), for portals: the room's stays, and the nights on which it is out of order or its type is
// closed or sold out. It has no data about guests.
func (group *Properties) GetRoomCalendar(ctx context.Context, propertyID string, roomID string, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/properties/{property_id}/rooms/{room_id}/calendar.ics", propertyID, roomID),
	}, options)
}

// GetRoomCalendarLink: Get the address of a room's calendar feed.
//
// Scope: `hotel:manage`.
func (group *Properties) GetRoomCalendarLink(ctx context.Context, propertyID string, roomID string, options ...Option) (*RoomCalendarLink, error) {
	return send[RoomCalendarLink](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/properties/{property_id}/rooms/{room_id}/calendar-link", propertyID, roomID),
	}, options)
}

// GetStaff: Get the staff of a property.
//
// For managers of the property and administrators.
//
// Scope: `hotel:manage`.
func (group *Properties) GetStaff(ctx context.Context, propertyID string, options ...Option) (*Staff, error) {
	return send[Staff](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/properties/{property_id}/staff", propertyID),
	}, options)
}

// GetSummaryReportParams are the parameters of Properties.GetSummaryReport.
type GetSummaryReportParams struct {
	// The first night
	// Required.
	From string
	// The last night, included
	// Required.
	To string
}

func (params *GetSummaryReportParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
		set(query, "to", params.To)
	}
	return query
}

// GetSummaryReport: Get the sums of a period.
//
// Revenue by source and tax rate, payments by method, tourist tax and guests by country, against last year. A
// night counts on its date. Any other line of a folio counts on the business date of its posting, or on the
// check-out date if it was posted later.
//
// Scope: `hotel:manage`.
func (group *Properties) GetSummaryReport(ctx context.Context, propertyID string, params *GetSummaryReportParams, options ...Option) (*ReportSummary, error) {
	return send[ReportSummary](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/properties/{property_id}/reports/summary", propertyID),
		query:  params.query(),
	}, options)
}

// GetTapeChartParams are the parameters of Properties.GetTapeChart.
type GetTapeChartParams struct {
	// The first night
	// Required.
	From string
	// The last night, included
	// Required.
	To string
}

func (params *GetTapeChartParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
		set(query, "to", params.To)
	}
	return query
}

// GetTapeChart: Get the tape chart.
//
// The confirmed stays of at most 62 nights, in their rooms.
//
// Scope: `hotel:manage`.
func (group *Properties) GetTapeChart(ctx context.Context, propertyID string, params *GetTapeChartParams, options ...Option) (*TapeChart, error) {
	return send[TapeChart](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/properties/{property_id}/tape-chart", propertyID),
		query:  params.query(),
	}, options)
}

// ImportAll: Import properties.
//
// Creates or updates the property with the `reference` of each item, at most 200 or 1 MiB. The response has one
// result for each; an item that fails does not affect the others and can be retried. Instead of an array, the
// body may have one JSON object on each line (NDJSON, `application/x-ndjson`).
//
// Scope: `hotel:manage`.
func (group *Properties) ImportAll(ctx context.Context, body []PropertyCreate, options ...Option) (*ImportResults, error) {
	return send[ImportResults](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/properties/import"),
		body:   body,
	}, options)
}

// ImportInvoiceRecords: Import the invoices of an export.
//
// For managers, after the reservations. Each must be unchanged, and follow the property's last one. Repeating it
// changes nothing.
//
// Scope: `hotel:manage`.
func (group *Properties) ImportInvoiceRecords(ctx context.Context, propertyID string, body *InvoiceRecords, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/properties/{property_id}/export/invoices", propertyID),
		body:   optional(body),
	}, options)
}

// ImportReservationRecords: Import the reservations of an export.
//
// For managers. No mail is sent and nothing is charged. Repeating it changes nothing.
//
// Scope: `hotel:manage`.
func (group *Properties) ImportReservationRecords(ctx context.Context, propertyID string, body *ReservationRecords, options ...Option) (*ReservationRecordsResult, error) {
	return send[ReservationRecordsResult](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/properties/{property_id}/export/reservations", propertyID),
		body:   optional(body),
	}, options)
}

// ImportReservations: Import reservations.
//
// For managers. Each row is one room, with the columns `reference`, `check_in`, `check_out`, `room_type`,
// `adults`, `total` and `status`, and optionally `children`, `name`, `email`, `phone`, `country`, `paid`,
// `source` and `room`. No mail is sent and nothing is charged. A file with an error changes nothing, and neither
// does a second run.
//
// Scope: `hotel:manage`.
func (group *Properties) ImportReservations(ctx context.Context, propertyID string, body *ReservationImport, options ...Option) (*ReservationImportResult, error) {
	return send[ReservationImportResult](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/properties/{property_id}/reservations/import", propertyID),
		body:   optional(body),
	}, options)
}

// InviteStaff: Invite somebody to the staff of a property.
//
// By mail. The invitation is valid for 14 days; whoever accepts it gets the role.
//
// Scope: `hotel:manage`.
func (group *Properties) InviteStaff(ctx context.Context, propertyID string, body *InvitationCreate, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/properties/{property_id}/invitations", propertyID),
		body:   optional(body),
	}, options)
}

// ListPropertiesParams are the parameters of Properties.List.
type ListPropertiesParams struct {
	// Only if changed at or after this instant. A page may then have few items, or none, and still have a next page.
	UpdatedSince time.Time
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListPropertiesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "updated_since", params.UpdatedSince)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List the properties that you manage.
//
// Sorted by id, including those that cannot be booked.
//
// Scope: `hotel:manage`.
func (group *Properties) List(ctx context.Context, params *ListPropertiesParams, options ...Option) (*PropertyPage, error) {
	return send[PropertyPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/properties"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *Properties) ListAll(ctx context.Context, params *ListPropertiesParams, options ...Option) *Iterator[Property] {
	var page ListPropertiesParams
	if params != nil {
		page = *params
	}
	return &Iterator[Property]{next: func(cursor string) ([]Property, *string, error) {
		if cursor != "" {
			page.Cursor = cursor
		}
		result, err := group.List(ctx, &page, options...)
		if err != nil {
			return nil, nil, err
		}
		return result.Items, result.NextCursor, nil
	}}
}

// ListArrivalsParams are the parameters of Properties.ListArrivals.
type ListArrivalsParams struct {
	// The hotel's local date
	// Required.
	Date string
}

func (params *ListArrivalsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "date", params.Date)
	}
	return query
}

// ListArrivals: List the arrivals of a date.
//
// Reservations with this check-in date that are held, confirmed, or checked in already. There is one page.
//
// Scope: `hotel:manage`.
func (group *Properties) ListArrivals(ctx context.Context, propertyID string, params *ListArrivalsParams, options ...Option) (*ReservationPage, error) {
	return send[ReservationPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/properties/{property_id}/arrivals", propertyID),
		query:  params.query(),
	}, options)
}

// ListCalendarChanges: List the latest changes of the calendars.
//
// The latest 200 changes of rates, inventory and restrictions of all room types, the newest first. There is one
// page.
//
// Scope: `hotel:manage`.
func (group *Properties) ListCalendarChanges(ctx context.Context, propertyID string, options ...Option) (*CalendarChangePage, error) {
	return send[CalendarChangePage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/properties/{property_id}/calendar-changes", propertyID),
	}, options)
}

// ListCalendarFeeds: List the portals' calendar feeds.
//
// For managers. There is one page.
//
// Scope: `hotel:manage`.
func (group *Properties) ListCalendarFeeds(ctx context.Context, propertyID string, options ...Option) (*CalendarFeedPage, error) {
	return send[CalendarFeedPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/properties/{property_id}/feeds", propertyID),
	}, options)
}

// ListDeparturesParams are the parameters of Properties.ListDepartures.
type ListDeparturesParams struct {
	// The hotel's local date
	// Required.
	Date string
}

func (params *ListDeparturesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "date", params.Date)
	}
	return query
}

// ListDepartures: List the departures of a date.
//
// Reservations with this date of departure, early departures included. There is one page.
//
// Scope: `hotel:manage`.
func (group *Properties) ListDepartures(ctx context.Context, propertyID string, params *ListDeparturesParams, options ...Option) (*ReservationPage, error) {
	return send[ReservationPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/properties/{property_id}/departures", propertyID),
		query:  params.query(),
	}, options)
}

// ListInHouseParams are the parameters of Properties.ListInHouse.
type ListInHouseParams struct {
	// The hotel's local date
	// Required.
	Date string
}

func (params *ListInHouseParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "date", params.Date)
	}
	return query
}

// ListInHouse: List the in-house guests of a date.
//
// Reservations whose stay includes the night of this date. There is one page.
//
// Scope: `hotel:manage`.
func (group *Properties) ListInHouse(ctx context.Context, propertyID string, params *ListInHouseParams, options ...Option) (*ReservationPage, error) {
	return send[ReservationPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/properties/{property_id}/in-house", propertyID),
		query:  params.query(),
	}, options)
}

// ListInvoicesParams are the parameters of Properties.ListInvoices.
type ListInvoicesParams struct {
	// Only those with an open amount
	OnlyOpen *bool
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListInvoicesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "only_open", params.OnlyOpen)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListInvoices: List the invoices of a property.
//
// With their credit notes, the newest first.
//
// Scope: `hotel:manage`.
func (group *Properties) ListInvoices(ctx context.Context, propertyID string, params *ListInvoicesParams, options ...Option) (*InvoicePage, error) {
	return send[InvoicePage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/properties/{property_id}/invoices", propertyID),
		query:  params.query(),
	}, options)
}

// ListInvoicesAll returns what ListInvoices returns, from all pages. Pages are read when they are needed.
func (group *Properties) ListInvoicesAll(ctx context.Context, propertyID string, params *ListInvoicesParams, options ...Option) *Iterator[Invoice] {
	var page ListInvoicesParams
	if params != nil {
		page = *params
	}
	return &Iterator[Invoice]{next: func(cursor string) ([]Invoice, *string, error) {
		if cursor != "" {
			page.Cursor = cursor
		}
		result, err := group.ListInvoices(ctx, propertyID, &page, options...)
		if err != nil {
			return nil, nil, err
		}
		return result.Items, result.NextCursor, nil
	}}
}

// ListOverdueArrivalsParams are the parameters of Properties.ListOverdueArrivals.
type ListOverdueArrivalsParams struct {
	// The hotel's local date
	// Required.
	Date string
}

func (params *ListOverdueArrivalsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "date", params.Date)
	}
	return query
}

// ListOverdueArrivals: List overdue arrivals.
//
// For the night audit: confirmed reservations with a check-in in the 60 days before the date whose guests are
// neither checked in nor marked as no-shows. They stay confirmed until staff checks them in or, after the stay,
// out, marks them as no-shows, or cancels them.
//
// Scope: `hotel:manage`.
func (group *Properties) ListOverdueArrivals(ctx context.Context, propertyID string, params *ListOverdueArrivalsParams, options ...Option) (*ReservationPage, error) {
	return send[ReservationPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/properties/{property_id}/overdue-arrivals", propertyID),
		query:  params.query(),
	}, options)
}

// ListPaymentRequests: List unpaid payment links.
//
// Reservations with a `payment.request`, by check-in date: a charge has failed or needs the guest, or staff has
// sent a link. There is one page.
//
// Scope: `hotel:manage`.
func (group *Properties) ListPaymentRequests(ctx context.Context, propertyID string, options ...Option) (*ReservationPage, error) {
	return send[ReservationPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/properties/{property_id}/payment-requests", propertyID),
	}, options)
}

// ListPhotos: List the photos of a property.
//
// In their order, without those of other servers, which the property names itself. There is only one page.
//
// Scope: `hotel:manage`.
func (group *Properties) ListPhotos(ctx context.Context, propertyID string, options ...Option) (*PropertyPhotoPage, error) {
	return send[PropertyPhotoPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/properties/{property_id}/photos", propertyID),
	}, options)
}

// ListRooms: List the rooms.
//
// By number, with their condition and today's arrivals and departures: the cleaning list. It has no data about
// guests, and all staff can read it. There is one page.
//
// Scope: `hotel:manage`.
func (group *Properties) ListRooms(ctx context.Context, propertyID string, options ...Option) (*RoomPage, error) {
	return send[RoomPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/properties/{property_id}/rooms", propertyID),
	}, options)
}

// PutChannelReservation: Deliver a portal's reservation.
//
// Creates, changes or cancels it, with the portal's own prices. Safe to repeat, and in any order. Restrictions
// do not apply. If no room is left, it is still recorded: `warnings` has `overbooked`, and the hotel is mailed.
// Once the guest has arrived, a cancellation no longer changes the stay, and after the stay no revision does:
// `warnings` then has `not_applied`.
//
// More than 60 nights or 10 rooms become several reservations, with the references `ID`, `ID/2` and so on. The
// response is the first.
//
// Scope: `hotel:manage`.
func (group *Properties) PutChannelReservation(ctx context.Context, propertyID string, channel string, externalID string, body *ChannelReservation, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/properties/{property_id}/channel-reservations/{channel}/{external_id}", propertyID, channel, externalID),
		body:   optional(body),
	}, options)
}

// RefreshCalendarFeed: Fetch a calendar feed now.
//
// The result is in the list of feeds within some seconds.
//
// Scope: `hotel:manage`.
func (group *Properties) RefreshCalendarFeed(ctx context.Context, propertyID string, feedID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/properties/{property_id}/feeds/{feed_id}/refresh", propertyID, feedID),
	}, options)
}

// RemoveStaffMember: Remove a member of staff.
//
// The user is signed out. Nobody can remove themselves: 409 `own-role`.
//
// Scope: `hotel:manage`.
func (group *Properties) RemoveStaffMember(ctx context.Context, propertyID string, userID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/properties/{property_id}/staff/{user_id}", propertyID, userID),
	}, options)
}

// ReplaceRoomCalendarLink: Replace the address of a room's calendar feed.
//
// The earlier address stops working.
//
// Scope: `hotel:manage`.
func (group *Properties) ReplaceRoomCalendarLink(ctx context.Context, propertyID string, roomID string, options ...Option) (*RoomCalendarLink, error) {
	return send[RoomCalendarLink](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/properties/{property_id}/rooms/{room_id}/calendar-link", propertyID, roomID),
	}, options)
}

// RevokeInvitation: Take back an invitation.
//
// Without effect if there is none.
//
// Scope: `hotel:manage`.
func (group *Properties) RevokeInvitation(ctx context.Context, propertyID string, email string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/properties/{property_id}/invitations/{email}", propertyID, email),
	}, options)
}

// SetCalendar: Set rates, inventory or restrictions for a range of nights.
//
// Applies to all nights or to none. An inventory below the rooms held and sold is refused; the problem names the
// night.
//
// Scope: `hotel:manage`.
func (group *Properties) SetCalendar(ctx context.Context, propertyID string, roomTypeID string, body *CalendarUpdate, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/properties/{property_id}/room-types/{room_type_id}/calendar", propertyID, roomTypeID),
		body:   optional(body),
	}, options)
}

// SetCalendars: Set rates, inventory or restrictions of many nights and room types.
//
// All updates apply, or none. They are one change, which can be undone. Each room type gets one `rates.updated`
// event if its prices or restrictions are set, and one `availability.updated` event if its inventory or its
// closed nights are.
//
// Scope: `hotel:manage`.
func (group *Properties) SetCalendars(ctx context.Context, propertyID string, body *PropertyCalendarUpdate, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/properties/{property_id}/calendar", propertyID),
		body:   optional(body),
	}, options)
}

// SetRoomCondition: Set the condition of a room.
//
// For housekeepers, receptionists and managers.
//
// Scope: `hotel:manage`.
func (group *Properties) SetRoomCondition(ctx context.Context, propertyID string, roomID string, body *RoomConditionUpdate, options ...Option) (*Room, error) {
	return send[Room](ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/properties/{property_id}/rooms/{room_id}/condition", propertyID, roomID),
		body:   optional(body),
	}, options)
}

// UndoCalendarChange: Undo a change of a calendar.
//
// Its nights get the values that they had before. 409 `changed-later` if a later change concerns the same
// nights: undo that one first. Repeating it changes nothing.
//
// Scope: `hotel:manage`.
func (group *Properties) UndoCalendarChange(ctx context.Context, propertyID string, changeNumber int64, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/properties/{property_id}/calendar-changes/{change_number}", propertyID, changeNumber),
	}, options)
}

// Update: Change a property.
//
// Its reference and its currency cannot be changed. Rate plans follow the seasons and terms that they name.
//
// Scope: `hotel:manage`.
func (group *Properties) Update(ctx context.Context, propertyID string, body *PropertyUpdate, options ...Option) (*Property, error) {
	return send[Property](ctx, group.client, call{
		method: http.MethodPatch,
		path:   expand("/v1/properties/{property_id}", propertyID),
		body:   optional(body),
	}, options)
}

// UpdatePhoto: Change a photo.
//
// Its description, its room type, or its place among the photos of the property.
//
// Scope: `hotel:manage`.
func (group *Properties) UpdatePhoto(ctx context.Context, propertyID string, photoID string, body *PropertyPhotoUpdate, options ...Option) (*PropertyPhoto, error) {
	return send[PropertyPhoto](ctx, group.client, call{
		method: http.MethodPatch,
		path:   expand("/v1/properties/{property_id}/photos/{photo_id}", propertyID, photoID),
		body:   optional(body),
	}, options)
}

// UpdateRoom: Change a room.
//
// Its type can change under the same conditions under which it can be removed.
//
// Scope: `hotel:manage`.
func (group *Properties) UpdateRoom(ctx context.Context, propertyID string, roomID string, body *RoomUpdate, options ...Option) (*Room, error) {
	return send[Room](ctx, group.client, call{
		method: http.MethodPatch,
		path:   expand("/v1/properties/{property_id}/rooms/{room_id}", propertyID, roomID),
		body:   optional(body),
	}, options)
}

// UpdateRoomType: Change a room type.
//
// A number of rooms below the rooms held or sold on a night is refused; the problem names the night.
//
// Scope: `hotel:manage`.
func (group *Properties) UpdateRoomType(ctx context.Context, propertyID string, roomTypeID string, body *PropertyRoomTypeUpdate, options ...Option) (*Property, error) {
	return send[Property](ctx, group.client, call{
		method: http.MethodPatch,
		path:   expand("/v1/properties/{property_id}/room-types/{room_type_id}", propertyID, roomTypeID),
		body:   optional(body),
	}, options)
}

// UpdateStaffMember: Change the role of a member of staff.
//
// The user is signed out, so that new access tokens have the new role. Nobody can change their own: 409
// `own-role`.
//
// Scope: `hotel:manage`.
func (group *Properties) UpdateStaffMember(ctx context.Context, propertyID string, userID string, body *StaffMemberUpdate, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPatch,
		path:   expand("/v1/properties/{property_id}/staff/{user_id}", propertyID, userID),
		body:   optional(body),
	}, options)
}

// Reservations has the operations of this group.
type Reservations struct{ client *Client }

// AssignRoom: Put a stay into a room.
//
// The stay is then locked there. 409 `room-taken` with the `night` if another stay has the room or it is out of
// order; 409 `sold-out` if the room type of an upgrade has no room left.
//
// Scope: `hotel:manage`.
func (group *Reservations) AssignRoom(ctx context.Context, reservationID string, stayID string, body *RoomAssignment, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/reservations/{reservation_id}/stays/{stay_id}/room", reservationID, stayID),
		body:   optional(body),
	}, options)
}

// Cancel: Cancel a reservation.
//
// A hold is released free of charge. A guest or partner who cancels a confirmed reservation gets
// `refund_if_cancelled_now` back, until `cancellation.cancellable_until`. When the hotel cancels, with
// `hotel:manage`, everything is refunded unless it sets a `penalty`; it can cancel until check-out. 409
// `cancellation-closed` afterwards, `wrong-status` after check-in or a no-show. Cancelling again returns the
// same reservation. Staff who sign in as people need a recent sign-in if money is refunded.
//
// Scope: `reservations:write`.
func (group *Reservations) Cancel(ctx context.Context, reservationID string, body *ReservationCancel, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/cancel", reservationID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// CancelStay: Cancel one room.
//
// The other rooms stay as they are, and extras for each person follow the guests who are left. `change` in the
// response shows the fee and the refund; with `dry_run` nothing else happens. The last room cannot be cancelled
// alone (422): cancel the reservation. Repeating it changes nothing.
//
// Scope: `reservations:write`.
func (group *Reservations) CancelStay(ctx context.Context, reservationID string, stayID string, body *StayCancel, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/stays/{stay_id}/cancel", reservationID, stayID),
		body:   optional(body),
	}, options)
}

// Change: Change the stay.
//
// To other dates, rooms, guests, extras or another rate of the same hotel. `change` in the response shows the
// cost; with `dry_run` nothing else happens. A hold gets the new stay and total. If a paid stay gets cheaper,
// the difference is refunded. If it gets dearer, guests and partners pay the difference first: the rooms of both
// stays are held for 15 minutes, and without the payment the reservation stays as it was. When the hotel changes
// the stay, the difference is due at the hotel; it can also change the stay of a guest who is there. Guests and
// partners change anything while cancellation is free. After that they can make the stay longer or shorter, and
// the part given up incurs the cancellation fee. 409 `change-closed` if the dates cannot change any more,
// `sold-out`, `stop-sell` or `stay-restricted` if the new stay is not available, 410 `offer-expired`.
//
// Scope: `reservations:write`.
func (group *Reservations) Change(ctx context.Context, reservationID string, body *ReservationChange, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/change", reservationID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// ChargeSavedCard: Charge the saved card.
//
// After a charge has failed, or with an `amount` to settle the bill. The bank answers later: read the
// reservation or its payments. 409 `not-payable` without a card, if nothing is due, or while a payment is open.
//
// The card is charged at most the stay and the fees that the guest has agreed to, and from check-in on,
// incidentals up to the property's `card_incidentals_max`. More is refused with 409 `not-payable`, which names
// the `chargeable` amount. Each charge is in the security log.
//
// Scope: `hotel:manage`.
func (group *Reservations) ChargeSavedCard(ctx context.Context, reservationID string, body *SavedCardCharge, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/charge", reservationID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// CheckIn: Check a guest in.
//
// Allowed from the beginning of the check-in date to 11:00 on the check-out date, the hotel's local time;
// otherwise 409 `wrong-day` with `from` and `until`. `warnings` says if a room is dirty, still occupied or
// missing.
//
// Scope: `hotel:manage`.
func (group *Reservations) CheckIn(ctx context.Context, reservationID string, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/check-in", reservationID),
	}, options)
}

// CheckOut: Check a guest out.
//
// Before the last night it is an early departure: the nights from `departed_on` on are released and taken off
// the folio, with their tourist taxes. They incur the fee of the cancellation policy, unless the body sets
// another. The rest is refunded at the end of the hotel's day. After the stay, a confirmed reservation can be
// checked out too: its check-in was not recorded. `warnings` has `open_balance` if an amount is still due. A
// guest who is still checked in after the day of departure gets 409 `overstayed`: extend the stay first, or send
// `keep_price`.
//
// Scope: `hotel:manage`.
func (group *Reservations) CheckOut(ctx context.Context, reservationID string, body *ReservationCheckOut, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/check-out", reservationID),
		body:   optional(body),
	}, options)
}

// Confirm: Confirm a reservation without a payment.
//
// For a hold for which nothing is due now. 409 `payment-required` if it needs a payment or a card, by its rate
// plan or because a limit of unpaid bookings is reached. A user whose account has no verified address is mailed
// a code, at most once a minute: 409 `email-code-required`, and 422 for a wrong code. 409 `too-many-holds` if a
// limit is reached and nothing can be paid. Partners and staff have no limits and need no code. Confirming again
// returns the same reservation.
//
// Scope: `reservations:write`.
func (group *Reservations) Confirm(ctx context.Context, reservationID string, body *ReservationConfirm, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/confirm", reservationID),
		body:   optional(body),
	}, options)
}

// Create: Create a reservation.
//
// Holds the rooms for 15 minutes at the price of the offer. `payment.awaits` names the step that confirms it. A
// reservation with a total of 0 is `confirmed` at once, unless a user has to prove an address first. 409
// `sold-out`, `stop-sell`, `stay-restricted` or `inactive`, with alternatives; 409 `too-many-holds` with the
// `limit`; 410 `offer-expired`, with a fresh offer. 429 when too many unpaid rooms are held from a visitor's
// network; holds that were released count for up to 25 minutes.
//
// Scope: `reservations:write`.
func (group *Reservations) Create(ctx context.Context, body *ReservationCreate, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations"),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// CreateFolioLine: Post a line to a folio.
//
// A charge or an extra becomes an `incidental`: it is due at the hotel, and is no part of the reservation's
// `total`. The response is the folio, whose last line is the new one.
//
// Scope: `hotel:manage`.
func (group *Reservations) CreateFolioLine(ctx context.Context, reservationID string, body *FolioLineCreate, options ...Option) (*Folio, error) {
	return send[Folio](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/folio/lines", reservationID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// CreateInvoice: Issue an invoice.
//
// To split a bill, name the `lines` that a company pays. An open amount is then neither asked of the guest nor
// charged to the saved card; record its `bank_transfer` with `POST /v1/payments`. The property needs a `vat_id`.
//
// Scope: `hotel:manage`.
func (group *Reservations) CreateInvoice(ctx context.Context, reservationID string, body *InvoiceCreate, options ...Option) (*Invoice, error) {
	return send[Invoice](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/invoices", reservationID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// CreateNote: Add a note to a reservation.
//
// For colleagues: guests do not see it. A reservation has at most 100 notes.
//
// Scope: `hotel:manage`.
func (group *Reservations) CreateNote(ctx context.Context, reservationID string, body *NoteCreate, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/notes", reservationID),
		body:   optional(body),
	}, options)
}

// DeleteGuestNote: Remove a note about a guest.
//
// Repeating it changes nothing.
//
// Scope: `hotel:manage`.
func (group *Reservations) DeleteGuestNote(ctx context.Context, reservationID string, noteID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/reservations/{reservation_id}/notes/{note_id}", reservationID, noteID),
	}, options)
}

// Find: Mail the link to a booking.
//
// If there is a booking with this number and mail address, the guest gets the link to it by mail, at most once a
// minute. The response is the same if there is none. 422 if the number has a typing error.
func (group *Reservations) Find(ctx context.Context, body *ReservationFind, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/find"),
		body:   optional(body),
	}, options)
}

// Get: Get a reservation.
//
// The bearer of the secret link in a guest's mail needs no token: the link's `key` is enough.
//
// Scope: `reservations:read`.
func (group *Reservations) Get(ctx context.Context, reservationID string, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reservations/{reservation_id}", reservationID),
	}, options)
}

// GetCalendar: Get the stay as a calendar file.
//
// iCalendar (RFC 5545), for the guest's calendar.
//
// Scope: `reservations:read`.
func (group *Reservations) GetCalendar(ctx context.Context, reservationID string, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reservations/{reservation_id}/calendar.ics", reservationID),
	}, options)
}

// GetConfirmation: Get the confirmation as PDF.
//
// It contains the guest's secret link only for whoever has the guest's rights: the owner with the scope
// `reservations:write`, or a caller with the link's `key`.
//
// Scope: `reservations:read`.
func (group *Reservations) GetConfirmation(ctx context.Context, reservationID string, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reservations/{reservation_id}/confirmation.pdf", reservationID),
	}, options)
}

// GetFolio: Get the folio of a reservation.
//
// Its charges, payments and refunds. The folio is empty until the reservation is confirmed. The bearer of the
// secret link in a guest's mail needs no token: the link's `key` is enough.
//
// Scope: `reservations:read`.
func (group *Reservations) GetFolio(ctx context.Context, reservationID string, options ...Option) (*Folio, error) {
	return send[Folio](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reservations/{reservation_id}/folio", reservationID),
	}, options)
}

// GetGuestProfile: Get the profile of a reservation's guest.
//
// The guest's stays at this property, and the notes that were added with `about_guest`.
//
// Scope: `hotel:manage`.
func (group *Reservations) GetGuestProfile(ctx context.Context, reservationID string, options ...Option) (*GuestProfile, error) {
	return send[GuestProfile](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reservations/{reservation_id}/guest-profile", reservationID),
	}, options)
}

// GetRegistration: Get the registration form.
//
// 404 until the guest has checked in online, or staff has entered it.
//
// Scope: `reservations:read`.
func (group *Reservations) GetRegistration(ctx context.Context, reservationID string, options ...Option) (*RegistrationForm, error) {
	return send[RegistrationForm](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reservations/{reservation_id}/registration", reservationID),
	}, options)
}

// GetReviewOfStay: Get the review of a stay.
//
// The response says whether it is published. 404 if the stay has no review; a new one can take a second to
// appear.
//
// Scope: `reservations:read`.
func (group *Reservations) GetReviewOfStay(ctx context.Context, reservationID string, options ...Option) (*Review, error) {
	return send[Review](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reservations/{reservation_id}/review", reservationID),
	}, options)
}

// ListReservationsParams are the parameters of Reservations.List.
type ListReservationsParams struct {
	// Only reservations of this hotel, for its staff
	HotelID string
	// Only with this status
	Status ReservationStatus
	// Only with a check-in on or after this date
	CheckInFrom string
	// Only with a check-in on or before this date
	CheckInTo string
	// Only with this reference of yours
	Reference string
	// Only if changed at or after this instant
	UpdatedSince time.Time
	// With `hotel_id`: a part of the name, the phone number, the email address, the booking number or the reference.
	// The latest check-in comes first, and other filters are not possible
	Q string
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListReservationsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "hotel_id", params.HotelID)
		set(query, "status", params.Status)
		set(query, "check_in_from", params.CheckInFrom)
		set(query, "check_in_to", params.CheckInTo)
		set(query, "reference", params.Reference)
		set(query, "updated_since", params.UpdatedSince)
		set(query, "q", params.Q)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List reservations.
//
// Your own reservations, newest first. With `hotel_id`, for staff of the hotel: its confirmed reservations by
// check-in date. A page can be short, even empty, and still have a next page.
//
// Scope: `reservations:read`.
func (group *Reservations) List(ctx context.Context, params *ListReservationsParams, options ...Option) (*ReservationPage, error) {
	return send[ReservationPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reservations"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *Reservations) ListAll(ctx context.Context, params *ListReservationsParams, options ...Option) *Iterator[Reservation] {
	var page ListReservationsParams
	if params != nil {
		page = *params
	}
	return &Iterator[Reservation]{next: func(cursor string) ([]Reservation, *string, error) {
		if cursor != "" {
			page.Cursor = cursor
		}
		result, err := group.List(ctx, &page, options...)
		if err != nil {
			return nil, nil, err
		}
		return result.Items, result.NextCursor, nil
	}}
}

// ListHistory: Get the history of a reservation.
//
// For staff: events, who caused them, and colleagues' notes, in chronological order. There is only one page.
//
// Scope: `hotel:manage`.
func (group *Reservations) ListHistory(ctx context.Context, reservationID string, options ...Option) (*HistoryEntryPage, error) {
	return send[HistoryEntryPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reservations/{reservation_id}/history", reservationID),
	}, options)
}

// ListInvoices: List the invoices of a reservation.
//
// With their credit notes, in the order of their issue. There is one page.
//
// Scope: `reservations:read`.
func (group *Reservations) ListInvoices(ctx context.Context, reservationID string, options ...Option) (*InvoicePage, error) {
	return send[InvoicePage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reservations/{reservation_id}/invoices", reservationID),
	}, options)
}

// NoShow: Mark a reservation as a no-show.
//
// Allowed from the time of the check-in date at which check-in begins. Incurs the cancellation fee at that time,
// and releases the rooms. The rest is refunded at the end of the day, because until then the no-show can be
// undone.
//
// Scope: `hotel:manage`.
func (group *Reservations) NoShow(ctx context.Context, reservationID string, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/no-show", reservationID),
	}, options)
}

// ReverseFolioLine: Reverse a line of a folio.
//
// Appends the opposite of a line that staff has posted; other lines get 409 `not-reversible`. Repeating it
// changes nothing.
//
// Scope: `hotel:manage`.
func (group *Reservations) ReverseFolioLine(ctx context.Context, reservationID string, lineNumber int64, options ...Option) (*Folio, error) {
	return send[Folio](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/folio/lines/{line_number}/reverse", reservationID, lineNumber),
	}, options)
}

// ReviewStay: Review a stay.
//
// Once for each stay, from the check-out on. The review is published after an operator's decision. Repeating the
// same request changes nothing; another review is refused with 409.
//
// Scope: `reservations:write`.
func (group *Reservations) ReviewStay(ctx context.Context, reservationID string, body *ReviewCreate, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/reservations/{reservation_id}/review", reservationID),
		body:   optional(body),
	}, options)
}

// RevokeLinks: Turn off the guest's links.
//
// Links and QR codes from all earlier mails and documents stop working. The next mail to the guest contains a
// new link. For the owner and staff.
//
// Scope: `reservations:write`.
func (group *Reservations) RevokeLinks(ctx context.Context, reservationID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/reservations/{reservation_id}/links", reservationID),
	}, options)
}

// SendLink: Mail the guest a new link.
//
// Links and QR codes from earlier mails and documents stop working. The response does not contain the link. For
// the owner and staff, once the reservation was confirmed; at most once a minute.
//
// Scope: `reservations:write`.
func (group *Reservations) SendLink(ctx context.Context, reservationID string, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/links", reservationID),
		keyed:  true,
	}, options)
}

// SendPaymentLink: Mail the guest a payment link.
//
// At most once a minute. Until it is paid, the reservation has a `payment.request`. 409 `not-payable` if nothing
// is due or a payment is open.
//
// Scope: `hotel:manage`.
func (group *Reservations) SendPaymentLink(ctx context.Context, reservationID string, body *PaymentLinkCreate, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/payment-link", reservationID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// SetRegistration: Fill in the registration form.
//
// Replaces the earlier one. Possible from the confirmation until check-out.
//
// Scope: `reservations:write`.
func (group *Reservations) SetRegistration(ctx context.Context, reservationID string, body *RegistrationForm, options ...Option) (*RegistrationForm, error) {
	return send[RegistrationForm](ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/reservations/{reservation_id}/registration", reservationID),
		body:   optional(body),
	}, options)
}

// UndoCheckIn: Undo a check-in.
//
// Allowed until the hotel's day ends (`day_end_time`). The reservation is confirmed again. Repeating it changes
// nothing.
//
// Scope: `hotel:manage`.
func (group *Reservations) UndoCheckIn(ctx context.Context, reservationID string, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/reservations/{reservation_id}/check-in", reservationID),
	}, options)
}

// UndoCheckOut: Undo a check-out.
//
// Allowed until the hotel's day ends (`day_end_time`). The guest is checked in again. Nights that an early
// departure released are taken again if they are free; otherwise 409 `sold-out` with the `night`, and nothing
// changes.
//
// Scope: `hotel:manage`.
func (group *Reservations) UndoCheckOut(ctx context.Context, reservationID string, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/reservations/{reservation_id}/check-out", reservationID),
	}, options)
}

// UndoNoShow: Undo a no-show.
//
// Allowed until the hotel's day ends (`day_end_time`). The reservation is confirmed again, and nothing is kept
// or refunded. Its nights are taken again if they are free; otherwise 409 `sold-out` with the `night`, and
// nothing changes.
//
// Scope: `hotel:manage`.
func (group *Reservations) UndoNoShow(ctx context.Context, reservationID string, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/reservations/{reservation_id}/no-show", reservationID),
	}, options)
}

// UnlockRoom: Unlock the room of a stay.
//
// Before check-in. The stay gets its room automatically again, and an upgrade ends.
//
// Scope: `hotel:manage`.
func (group *Reservations) UnlockRoom(ctx context.Context, reservationID string, stayID string, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/reservations/{reservation_id}/stays/{stay_id}/room", reservationID, stayID),
	}, options)
}

// Update: Change guest details or special requests.
//
// A new mail address gets a new secret link by mail, and the link that the old mailbox has stops working.
//
// Scope: `reservations:write`.
func (group *Reservations) Update(ctx context.Context, reservationID string, body *ReservationUpdate, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPatch,
		path:   expand("/v1/reservations/{reservation_id}", reservationID),
		body:   optional(body),
	}, options)
}

// WaiveFees: Waive unpaid fees.
//
// The folio gets a negative fee for the part of cancellation and no-show fees that is not paid. Repeating it
// changes nothing.
//
// Scope: `hotel:manage`.
func (group *Reservations) WaiveFees(ctx context.Context, reservationID string, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/waive-fees", reservationID),
	}, options)
}

// WithdrawChange: Give up a change that is not paid.
//
// The rooms of the new stay are released, and the reservation stays as it was. Does nothing if no change waits
// for a payment.
//
// Scope: `reservations:write`.
func (group *Reservations) WithdrawChange(ctx context.Context, reservationID string, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/reservations/{reservation_id}/change", reservationID),
	}, options)
}

// Reviews has the operations of this group.
type Reviews struct{ client *Client }

// Answer: Answer a review.
//
// The answer of the hotel is shown below the review, and replaces an earlier one. For staff of the hotel.
//
// Scope: `hotel:manage`.
func (group *Reviews) Answer(ctx context.Context, reviewID string, body *ReviewAnswerUpdate, options ...Option) (*Review, error) {
	return send[Review](ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/reviews/{review_id}/answer", reviewID),
		body:   optional(body),
	}, options)
}

// ListPendingReviewsParams are the parameters of Reviews.ListPending.
type ListPendingReviewsParams struct {
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListPendingReviewsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListPending: List the reviews that wait for a decision.
//
// The oldest first. For operators and staff of all hotels.
//
// Scope: `hotel:manage`.
func (group *Reviews) ListPending(ctx context.Context, params *ListPendingReviewsParams, options ...Option) (*ReviewPage, error) {
	return send[ReviewPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reviews/pending"),
		query:  params.query(),
	}, options)
}

// ListPendingAll returns what ListPending returns, from all pages. Pages are read when they are needed.
func (group *Reviews) ListPendingAll(ctx context.Context, params *ListPendingReviewsParams, options ...Option) *Iterator[Review] {
	var page ListPendingReviewsParams
	if params != nil {
		page = *params
	}
	return &Iterator[Review]{next: func(cursor string) ([]Review, *string, error) {
		if cursor != "" {
			page.Cursor = cursor
		}
		result, err := group.ListPending(ctx, &page, options...)
		if err != nil {
			return nil, nil, err
		}
		return result.Items, result.NextCursor, nil
	}}
}

// Publish: Publish a review.
//
// It counts for the rating of the hotel from then on. For operators and staff of all hotels.
//
// Scope: `hotel:manage`.
func (group *Reviews) Publish(ctx context.Context, reviewID string, options ...Option) (*Review, error) {
	return send[Review](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reviews/{review_id}/publish", reviewID),
	}, options)
}

// Reject: Reject a review.
//
// It is not shown, also if it was published before. For operators and staff of all hotels.
//
// Scope: `hotel:manage`.
func (group *Reviews) Reject(ctx context.Context, reviewID string, body *ReviewReject, options ...Option) (*Review, error) {
	return send[Review](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reviews/{review_id}/reject", reviewID),
		body:   optional(body),
	}, options)
}

// RemoveAnswer: Remove the answer to a review.
//
// The review stays on the hotel's page.
//
// Scope: `hotel:manage`.
func (group *Reviews) RemoveAnswer(ctx context.Context, reviewID string, options ...Option) (*Review, error) {
	return send[Review](ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/reviews/{review_id}/answer", reviewID),
	}, options)
}

// Sessions has the operations of this group.
type Sessions struct{ client *Client }

// End: Sign out of one session.
//
// Its tokens become invalid within seconds.
//
// Scope: `profile`.
func (group *Sessions) End(ctx context.Context, sessionID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/sessions/{session_id}", sessionID),
	}, options)
}

// EndSessionsParams are the parameters of Sessions.EndAll.
type EndSessionsParams struct {
	// Whether the session of the request's access token stays
	KeepCurrent *bool
}

func (params *EndSessionsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "keep_current", params.KeepCurrent)
	}
	return query
}

// EndAll: Sign out everywhere.
//
// Ends all your sessions, also those of apps. Their tokens become invalid within seconds.
//
// Scope: `profile`.
func (group *Sessions) EndAll(ctx context.Context, params *EndSessionsParams, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/sessions"),
		query:  params.query(),
	}, options)
}

// List: List your sessions.
//
// Browsers that are signed in, and apps that have access. A user has at most 50.
//
// Scope: `profile`.
func (group *Sessions) List(ctx context.Context, options ...Option) (*SessionList, error) {
	return send[SessionList](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/sessions"),
	}, options)
}

// Templates has the operations of this group.
type Templates struct{ client *Client }

// Delete: Delete a template.
//
// An overridden built-in template is restored. A built-in template itself cannot be deleted (409).
//
// Scope: `templates:manage`.
func (group *Templates) Delete(ctx context.Context, name string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/templates/{name}", name),
	}, options)
}

// Get: Get a template.
//
// With its source. For a built-in template that was not overridden, that of this version of the server.
//
// Scope: `templates:manage`.
func (group *Templates) Get(ctx context.Context, name string, options ...Option) (*Template, error) {
	return send[Template](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/templates/{name}", name),
	}, options)
}

// ListTemplatesParams are the parameters of Templates.List.
type ListTemplatesParams struct {
	// Only if changed at or after this instant, which excludes built-in templates that were never changed
	UpdatedSince time.Time
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListTemplatesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "updated_since", params.UpdatedSince)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: Templates.
//
// Sorted by name, including built-in templates.
//
// Scope: `templates:manage`.
func (group *Templates) List(ctx context.Context, params *ListTemplatesParams, options ...Option) (*TemplateSummaryPage, error) {
	return send[TemplateSummaryPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/templates"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *Templates) ListAll(ctx context.Context, params *ListTemplatesParams, options ...Option) *Iterator[TemplateSummary] {
	var page ListTemplatesParams
	if params != nil {
		page = *params
	}
	return &Iterator[TemplateSummary]{next: func(cursor string) ([]TemplateSummary, *string, error) {
		if cursor != "" {
			page.Cursor = cursor
		}
		result, err := group.List(ctx, &page, options...)
		if err != nil {
			return nil, nil, err
		}
		return result.Items, result.NextCursor, nil
	}}
}

// Put: Store a template.
//
// Creates or replaces the template. A built-in template is overridden until the stored one is deleted. Its
// replacement is rendered with sample data first, and refused if that fails. If it fails later with the data of
// a booking, that document is made with the built-in template, and the server logs a warning.
//
// Scope: `templates:manage`.
func (group *Templates) Put(ctx context.Context, name string, body *TemplateCreate, options ...Option) (*Template, error) {
	return send[Template](ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/templates/{name}", name),
		body:   optional(body),
	}, options)
}

// TestClocks has the operations of this group.
type TestClocks struct{ client *Client }

// Advance: Advance a test clock.
//
// Everything due by then happens in order, each at its time: holds expire, and refunds of no-shows are sent. The
// response follows when this is done.
//
// Scope: `hotel:manage`.
func (group *TestClocks) Advance(ctx context.Context, propertyID string, body *TestClockAdvance, options ...Option) (*TestClock, error) {
	return send[TestClock](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/test-clocks/{property_id}/advance", propertyID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Create: Create a test clock.
//
// From then on the property has a time of its own. Its offers, holds, cancellation deadlines, rules of the front
// desk, mails and events follow it; other properties, payments and tokens do not. 409 `sandbox-only` unless the
// bank is the sandbox bank, `test-clock-exists` if the property has one.
//
// Scope: `hotel:manage`.
func (group *TestClocks) Create(ctx context.Context, body *TestClockCreate, options ...Option) (*TestClock, error) {
	return send[TestClock](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/test-clocks"),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Delete: Delete a test clock.
//
// The property is back at the server's time. Its open holds expire, and refunds that are due later are sent now.
// Other reservations stay, with times that may be in the future.
//
// Scope: `hotel:manage`.
func (group *TestClocks) Delete(ctx context.Context, propertyID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/test-clocks/{property_id}", propertyID),
	}, options)
}

// Get: Get the test clock of a property.
//
// Returns the present time at the property.
//
// Scope: `hotel:manage`.
func (group *TestClocks) Get(ctx context.Context, propertyID string, options ...Option) (*TestClock, error) {
	return send[TestClock](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/test-clocks/{property_id}", propertyID),
	}, options)
}

// ListTestClocksParams are the parameters of TestClocks.List.
type ListTestClocksParams struct {
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListTestClocksParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List the test clocks of the properties that you manage.
//
// Sorted by the property's id.
//
// Scope: `hotel:manage`.
func (group *TestClocks) List(ctx context.Context, params *ListTestClocksParams, options ...Option) (*TestClockPage, error) {
	return send[TestClockPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/test-clocks"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *TestClocks) ListAll(ctx context.Context, params *ListTestClocksParams, options ...Option) *Iterator[TestClock] {
	var page ListTestClocksParams
	if params != nil {
		page = *params
	}
	return &Iterator[TestClock]{next: func(cursor string) ([]TestClock, *string, error) {
		if cursor != "" {
			page.Cursor = cursor
		}
		result, err := group.List(ctx, &page, options...)
		if err != nil {
			return nil, nil, err
		}
		return result.Items, result.NextCursor, nil
	}}
}

// Users has the operations of this group.
type Users struct{ client *Client }

// AcceptInvitations: Accept invitations.
//
// For a user with a verified address: accepts all invitations to it. Ends the user's sessions, so that new
// access tokens have the new role.
//
// Scope: `profile`.
func (group *Users) AcceptInvitations(ctx context.Context, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/users/me/invitations/accept"),
	}, options)
}

// CloseMe: Close your account.
//
// Needs the current password, so that nobody can do it with a token alone; without one, set a password with a
// link by mail first. All personal data is removed from the account. Bookings remain valid and keep their guest:
// `erasePersonalData` anonymises them.
//
// Scope: `profile`.
func (group *Users) CloseMe(ctx context.Context, body *UserClose, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/users/me"),
		body:   optional(body),
	}, options)
}

// ConfirmPasswordReset: Set a new password.
//
// Requires the token of a link from a mail. It works once.
func (group *Users) ConfirmPasswordReset(ctx context.Context, body *PasswordResetConfirm, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/users/password-reset/confirm"),
		body:   optional(body),
	}, options)
}

// ExportMe: Export your data.
//
// Your account, the reservations that you have made, and their payments and reviews. Once your address is
// verified, also all other reservations with that address. Needs the scopes `reservations:read` and
// `payments:read` as well, and a recent sign-in.
//
// Scope: `profile`.
func (group *Users) ExportMe(ctx context.Context, options ...Option) (*PrivacyExport, error) {
	return send[PrivacyExport](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/users/me/export"),
	}, options)
}

// GetMe: Get your account.
//
// The account of the user who has signed in. Clients that act for themselves have none (403 `not-a-user`).
//
// Scope: `profile`.
func (group *Users) GetMe(ctx context.Context, options ...Option) (*User, error) {
	return send[User](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/users/me"),
	}, options)
}

// Register: Create an account.
//
// The response does not reveal whether the address has an account. If it has one, its owner is notified by
// email.
func (group *Users) Register(ctx context.Context, body *UserCreate, options ...Option) (*Registration, error) {
	return send[Registration](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/users"),
		body:   optional(body),
	}, options)
}

// RequestPasswordReset: Request a password reset.
//
// The response does not reveal whether the address has an account.
func (group *Users) RequestPasswordReset(ctx context.Context, body *PasswordResetCreate, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/users/password-reset"),
		body:   optional(body),
	}, options)
}

// ResendVerification: Send the verification mail again.
//
// Does nothing if the address is verified, or if a mail was sent recently.
//
// Scope: `profile`.
func (group *Users) ResendVerification(ctx context.Context, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/users/me/verification"),
	}, options)
}

// UpdateMe: Change your account.
//
// A new password and a new address need the current password. They end all sessions of the account: a new
// password at once, a new address when the link in the mail to it is opened. Until then, the account keeps its
// address.
//
// Scope: `profile`.
func (group *Users) UpdateMe(ctx context.Context, body *UserUpdate, options ...Option) (*User, error) {
	return send[User](ctx, group.client, call{
		method: http.MethodPatch,
		path:   expand("/v1/users/me"),
		body:   optional(body),
	}, options)
}

// VerifyEmail: Verify an email address.
//
// Requires the token of a link from a mail. It works once.
func (group *Users) VerifyEmail(ctx context.Context, body *EmailVerify, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/users/verify-email"),
		body:   optional(body),
	}, options)
}

// WebhookEndpoints has the operations of this group.
type WebhookEndpoints struct{ client *Client }

// Create: Create a webhook endpoint.
//
// Events that happen from now on are posted to the URL, as in `GET /v1/events`, with a header
// `Auberge-Signature: t=SECONDS,v1=HEX`: the HMAC-SHA256 of `SECONDS.BODY` under the `secret` of the response.
// Check it, and that the time is recent. Any response with a status of 2xx within 10 seconds accepts the event.
// Otherwise the event is posted again, after growing pauses, for three days; later events of the same object
// wait. Events can come more than once: ignore ids that you have processed. For OAuth clients only, with a token
// of their own.
//
// Scope: `reservations:read`.
func (group *WebhookEndpoints) Create(ctx context.Context, body *WebhookEndpointCreate, options ...Option) (*WebhookEndpoint, error) {
	return send[WebhookEndpoint](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/webhook-endpoints"),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Delete: Delete a webhook endpoint.
//
// With its deliveries. The events stay in the feed.
//
// Scope: `reservations:read`.
func (group *WebhookEndpoints) Delete(ctx context.Context, endpointID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/webhook-endpoints/{endpoint_id}", endpointID),
	}, options)
}

// Get: Get a webhook endpoint.
//
// Without its secret, which is only in the responses that create or rotate it.
//
// Scope: `reservations:read`.
func (group *WebhookEndpoints) Get(ctx context.Context, endpointID string, options ...Option) (*WebhookEndpoint, error) {
	return send[WebhookEndpoint](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/webhook-endpoints/{endpoint_id}", endpointID),
	}, options)
}

// ListWebhookEndpointsParams are the parameters of WebhookEndpoints.List.
type ListWebhookEndpointsParams struct {
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListWebhookEndpointsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List webhook endpoints.
//
// Your own, oldest first.
//
// Scope: `reservations:read`.
func (group *WebhookEndpoints) List(ctx context.Context, params *ListWebhookEndpointsParams, options ...Option) (*WebhookEndpointPage, error) {
	return send[WebhookEndpointPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/webhook-endpoints"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *WebhookEndpoints) ListAll(ctx context.Context, params *ListWebhookEndpointsParams, options ...Option) *Iterator[WebhookEndpoint] {
	var page ListWebhookEndpointsParams
	if params != nil {
		page = *params
	}
	return &Iterator[WebhookEndpoint]{next: func(cursor string) ([]WebhookEndpoint, *string, error) {
		if cursor != "" {
			page.Cursor = cursor
		}
		result, err := group.List(ctx, &page, options...)
		if err != nil {
			return nil, nil, err
		}
		return result.Items, result.NextCursor, nil
	}}
}

// ListWebhookDeliveriesParams are the parameters of WebhookEndpoints.ListDeliveries.
type ListWebhookDeliveriesParams struct {
	// Only with this status. A page may then have few items, or none, and still have a next page.
	Status WebhookDeliveryStatus
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListWebhookDeliveriesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "status", params.Status)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListDeliveries: List deliveries to a webhook endpoint.
//
// Those of the newest events first, with their attempts, for 30 days.
//
// Scope: `reservations:read`.
func (group *WebhookEndpoints) ListDeliveries(ctx context.Context, endpointID string, params *ListWebhookDeliveriesParams, options ...Option) (*WebhookDeliveryPage, error) {
	return send[WebhookDeliveryPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/webhook-endpoints/{endpoint_id}/deliveries", endpointID),
		query:  params.query(),
	}, options)
}

// ListDeliveriesAll returns what ListDeliveries returns, from all pages. Pages are read when they are needed.
func (group *WebhookEndpoints) ListDeliveriesAll(ctx context.Context, endpointID string, params *ListWebhookDeliveriesParams, options ...Option) *Iterator[WebhookDelivery] {
	var page ListWebhookDeliveriesParams
	if params != nil {
		page = *params
	}
	return &Iterator[WebhookDelivery]{next: func(cursor string) ([]WebhookDelivery, *string, error) {
		if cursor != "" {
			page.Cursor = cursor
		}
		result, err := group.ListDeliveries(ctx, endpointID, &page, options...)
		if err != nil {
			return nil, nil, err
		}
		return result.Items, result.NextCursor, nil
	}}
}

// ReplayDelivery: Deliver an event again.
//
// For any event that you may see and that is in the feed, also if it was delivered before or the endpoint's
// filter excludes it. The id of a delivery is that of its event.
//
// Scope: `reservations:read`.
func (group *WebhookEndpoints) ReplayDelivery(ctx context.Context, endpointID string, eventID string, options ...Option) (*WebhookDelivery, error) {
	return send[WebhookDelivery](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/webhook-endpoints/{endpoint_id}/deliveries/{event_id}/replay", endpointID, eventID),
		keyed:  true,
	}, options)
}

// RotateSecret: Rotate the secret of a webhook endpoint.
//
// The response contains the new secret. For a day, deliveries are signed with both secrets (two `v1` in the
// header), so that you can change your installations one after another.
//
// Scope: `reservations:read`.
func (group *WebhookEndpoints) RotateSecret(ctx context.Context, endpointID string, options ...Option) (*WebhookEndpoint, error) {
	return send[WebhookEndpoint](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/webhook-endpoints/{endpoint_id}/rotate-secret", endpointID),
		keyed:  true,
	}, options)
}

// Test: Test a webhook endpoint.
//
// Delivers an event of the type `webhook_endpoint.test`. The response has the delivery, whose attempts are in
// `GET /v1/webhook-endpoints/{endpoint_id}/deliveries`.
//
// Scope: `reservations:read`.
func (group *WebhookEndpoints) Test(ctx context.Context, endpointID string, options ...Option) (*WebhookDelivery, error) {
	return send[WebhookDelivery](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/webhook-endpoints/{endpoint_id}/test", endpointID),
		keyed:  true,
	}, options)
}

// Update: Change a webhook endpoint.
//
// Also enables and disables it. No event is lost while it is disabled, if it is enabled again within 30 days.
//
// Scope: `reservations:read`.
func (group *WebhookEndpoints) Update(ctx context.Context, endpointID string, body *WebhookEndpointUpdate, options ...Option) (*WebhookEndpoint, error) {
	return send[WebhookEndpoint](ctx, group.client, call{
		method: http.MethodPatch,
		path:   expand("/v1/webhook-endpoints/{endpoint_id}", endpointID),
		body:   optional(body),
	}, options)
}
