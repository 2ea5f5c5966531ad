// Code generated from the OpenAPI document by `make generate`. DO NOT EDIT.

package auberge

import "time"

// The number of an account of the journal.
type AccountNumber struct {
	// Its name in the journal, such as `revenue:rooms`.
	Account string `json:"account"`
	// Whether DATEV would add VAT to its postings (Automatikkonto). The usual ones of the chart are known without
	// this.
	Automatic *bool `json:"automatic,omitempty"`
	// DATEV takes only digits.
	Number string `json:"number"`
	// Only for the postings with this rate. Absent: for those whose rate has no number of its own.
	TaxPercent *float64 `json:"tax_percent,omitempty"`
}

// The settings of the files for the accountant. They change no entry.
type Accounting struct {
	// The length of the numbers of general ledger accounts at DATEV (Sachkontenlänge).
	AccountDigits *int32 `json:"account_digits,omitempty"`
	// The hotel's own numbers.
	AccountNumbers []AccountNumber `json:"account_numbers,omitempty"`
	// The chart whose usual numbers the accounts without one of their own have. Absent: they have none, except in
	// DATEV batches and in the CSV files of German hotels, which then use SKR 03. With a chart, a hotel outside
	// Germany is offered DATEV too.
	Chart ChartOfAccounts `json:"chart,omitempty"`
	// The number of the hotel at the tax adviser (Mandantennummer).
	ClientNumber *int32 `json:"client_number,omitempty"`
	// The number of the tax adviser at DATEV (Beraternummer).
	ConsultantNumber *int32 `json:"consultant_number,omitempty"`
	// The month with which the fiscal year begins; 1 is January.
	FiscalYearMonth *int32 `json:"fiscal_year_month,omitempty"`
}

// Changes. Absent members are unchanged.
type AccountingUpdate struct {
	// The length of the numbers of general ledger accounts at DATEV (Sachkontenlänge).
	AccountDigits *int32 `json:"account_digits,omitempty"`
	// The hotel's own numbers.
	AccountNumbers *[]AccountNumber `json:"account_numbers,omitempty"`
	// The chart whose usual numbers the accounts without one of their own have. Absent: they have none, except in
	// DATEV batches and in the CSV files of German hotels, which then use SKR 03. With a chart, a hotel outside
	// Germany is offered DATEV too.
	Chart *Nullable[ChartOfAccounts] `json:"chart,omitempty"`
	// The number of the hotel at the tax adviser (Mandantennummer).
	ClientNumber *int32 `json:"client_number,omitempty"`
	// The number of the tax adviser at DATEV (Beraternummer).
	ConsultantNumber *int32 `json:"consultant_number,omitempty"`
	// The month with which the fiscal year begins; 1 is January.
	FiscalYearMonth *int32 `json:"fiscal_year_month,omitempty"`
}

// The rules that the groups of a service run.
type ActiveRules struct {
	// The number that the upgrade leads to; absent if it does not change these rules
	NextRules string `json:"next_rules,omitempty"`
	// Their number; the lowest one while its groups differ
	Rules string `json:"rules"`
	// `reservations`
	Service string `json:"service"`
}

// A posting by which staff has lowered a price, taken something back or paid money out.
type Adjustment struct {
	// In minor units. For an agreed price it is the reduction of `list_total`, and only then can it be negative.
	Amount int64 `json:"amount"`
	// The user or client that has posted it.
	By string `json:"by"`
	// The name that the hotel keeps for that user.
	ByName string `json:"by_name,omitempty"`
	// The company whose account has it.
	CompanyID string `json:"company_id,omitempty"`
	// The currency of `amount` (ISO 4217).
	Currency string `json:"currency"`
	// The business date of the posting.
	Date string `json:"date"`
	// A `refund` goes to a guest or a company, a `payout` is an expense in the cash book, and a `tip_payout` goes to
	// staff. A waiver is a `discount`. `moved_credit` goes to another booking, and taking it back is a `reversal`.
	Kind string `json:"kind"`
	// For an agreed price: the total that the reservation would have had without it.
	ListTotal *Balance `json:"list_total,omitempty"`
	// The reason that staff has given.
	Reason string `json:"reason,omitempty"`
	// Its reservation.
	ReservationID string `json:"reservation_id,omitempty"`
}

// One page of a list.
type AdjustmentPage struct {
	// The items of this page.
	Items []Adjustment `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// The unit of an agreed price: each room and each night that is not over, or all rooms and nights together.
type AgreedPriceUnit string

const (
	AgreedPriceUnitNight AgreedPriceUnit = "night"
	AgreedPriceUnitStay  AgreedPriceUnit = "stay"
)

// The availability, rates and restrictions of a hotel.
type Ari struct {
	// The currency of all amounts.
	Currency string `json:"currency"`
	// The rules by which the total of an offer differs from the sum of its amounts. Set them up at the channel too.
	InexpressibleRules []InexpressibleRule `json:"inexpressible_rules"`
	// By room type, then by rate plan, then by date.
	Items []AriNight `json:"items"`
}

// A night of a rate plan.
type AriNight struct {
	// The price of a room by the number of adults, in minor units, with included taxes only. It is not sold to other
	// numbers.
	Amounts map[string]int64 `json:"amounts"`
	// The number of rooms that can be sold. All rate plans of the room type share them.
	Available int32 `json:"available"`
	// Whether no stay at this rate plan can contain the night.
	Closed bool `json:"closed"`
	// Whether the day is closed to arrival.
	ClosedToArrival bool `json:"closed_to_arrival"`
	// Whether the day is closed to departure.
	ClosedToDeparture bool `json:"closed_to_departure"`
	// The date on which the night begins.
	Date string `json:"date"`
	// The maximum stay of guests who arrive on this day, in nights. Absent: 60.
	MaxStay *int32 `json:"max_stay,omitempty"`
	// The minimum stay of guests who arrive on this day, in nights.
	MinStay int32 `json:"min_stay"`
	// The rate plan.
	RatePlanID string `json:"rate_plan_id"`
	// The room type.
	RoomTypeID string `json:"room_type_id"`
}

// An item that staff posts to bills, such as a drink from the minibar. Guests cannot book it.
type Article struct {
	// The price of one, in minor units.
	Amount int64 `json:"amount"`
	// Its id, by which it is posted to a folio like an extra. Send it again with a new name. Absent: that of the
	// stored item with the same name, or else a new one.
	ID string `json:"id"`
	// Set if the hotel owes its price to somebody else. It is then no revenue, has no tax, cannot be discounted, and
	// can be posted with any amount.
	Liability Liability `json:"liability,omitempty"`
	// The name on bills; unique among the hotel's articles and extras.
	Name string `json:"name"`
	// Its only tax: one of the hotel's `taxes`, whose changes it follows.
	Tax *ExtraTax `json:"tax,omitempty"`
}

// An item that staff posts to bills, such as a drink from the minibar. Guests cannot book it.
type ArticleCreate struct {
	// The price of one, in minor units.
	Amount int64 `json:"amount"`
	// Its id, by which it is posted to a folio like an extra. Send it again with a new name. Absent: that of the
	// stored item with the same name, or else a new one.
	ID string `json:"id,omitempty"`
	// Set if the hotel owes its price to somebody else. It is then no revenue, has no tax, cannot be discounted, and
	// can be posted with any amount.
	Liability Liability `json:"liability,omitempty"`
	// The name on bills; unique among the hotel's articles and extras.
	Name string `json:"name"`
	// Its only tax: one of the hotel's `taxes`, whose changes it follows.
	Tax *ExtraTax `json:"tax,omitempty"`
}

// An entry of the audit log.
type AuditRecord struct {
	// Time
	At time.Time `json:"at"`
	// The caller: an account, a client, or a service of the cluster
	By string `json:"by"`
	// Details
	Detail string `json:"detail"`
	// Sequence number
	RecordNumber int64 `json:"record_number"`
	// The node, group or move that it concerns
	Subject string `json:"subject"`
	// The action: `move`, `drain`, `lost`, …
	Verb string `json:"verb"`
}

// One page of a list.
type AuditRecordPage struct {
	// The items of this page.
	Items []AuditRecord `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// An app to which the user has granted access.
type AuthorizedApp struct {
	// The client's id.
	ClientID string `json:"client_id"`
	// When the user first granted access that is still valid.
	GrantedAt time.Time `json:"granted_at"`
	// The client's name.
	Name string `json:"name"`
	// When the app last renewed a session.
	RefreshedAt time.Time `json:"refreshed_at"`
	// All scopes that the user granted, separated by spaces.
	Scope string `json:"scope"`
	// The number of its sessions.
	Sessions int64 `json:"sessions"`
}

// One page of a list.
type AuthorizedAppPage struct {
	// The items of this page.
	Items []AuthorizedApp `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// The object after the event.
type AvailabilityEventData struct {
	// The rooms of a type that can be sold.
	Object EventAvailability `json:"object"`
}

// An encrypted archive of all groups at one point in time, on the disk of a node.
type Backup struct {
	// Its size in bytes, or how much is written
	Bytes int64 `json:"bytes"`
	// When it was begun
	CreatedAt time.Time `json:"created_at"`
	// Why it could not be created, is damaged, or lacks a group
	Error string `json:"error,omitempty"`
	// Its id, and the name of its file (`….backup`) in the directory `backups` of the node
	ID string `json:"id"`
	// The node that has it
	Node string `json:"node"`
	// The state of a backup.
	State BackupState `json:"state"`
}

// One page of a list.
type BackupPage struct {
	// The items of this page.
	Items []Backup `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// The state of a backup.
type BackupState string

const (
	BackupStateCreating  BackupState = "creating"
	BackupStateCreated   BackupState = "created"
	BackupStateVerifying BackupState = "verifying"
	BackupStateVerified  BackupState = "verified"
	BackupStateDamaged   BackupState = "damaged"
	BackupStateFailed    BackupState = "failed"
)

// The state of scheduled backups.
type BackupStatus struct {
	// Seconds since then
	AgeSeconds *int64 `json:"age_seconds,omitempty"`
	// When a backup was last restored and checked in a drill
	DrilledAt *time.Time `json:"drilled_at,omitempty"`
	// The time of the newest full backup
	FullAt *time.Time `json:"full_at,omitempty"`
	// The last good backup: a restore would have everything that was acknowledged until then; absent if there is
	// none
	GoodUntil *time.Time `json:"good_until,omitempty"`
	// For 30 days after a restore: the point that was restored. Later changes were lost
	LostFrom *time.Time `json:"lost_from,omitempty"`
	// The time of that restore
	LostUntil *time.Time `json:"lost_until,omitempty"`
	// The node that makes them
	Node string `json:"node"`
	// Whether they outlast the loss of that node's machine
	OffSite bool `json:"off_site"`
	// A folder of that node, or `s3://BUCKET/PREFIX`
	Target string `json:"target"`
}

// An amount of money that can be negative.
type Balance struct {
	// In minor units of the currency. Positive if the guest owes it, and negative if it is owed to the guest.
	Amount int64 `json:"amount"`
	// The currency code (ISO 4217), such as `EUR`.
	Currency string `json:"currency"`
}

// The state of automatic balancing.
type BalancingState string

const (
	BalancingStateOn     BalancingState = "on"
	BalancingStatePaused BalancingState = "paused"
	BalancingStateOff    BalancingState = "off"
)

// The reference that a payer should have given.
type BankLineCorrection struct {
	// The `line` of the result.
	Line int32 `json:"line"`
	// One or more numbers of bookings or invoices.
	PaymentReference string `json:"payment_reference"`
}

// A bank statement, with the decisions about its lines.
type BankStatementImport struct {
	// The `match_key` of each line whose `suggestions` are to be recorded.
	Accept []string `json:"accept,omitempty"`
	// The right references of lines that have a wrong one, or none.
	Corrections []BankLineCorrection `json:"corrections,omitempty"`
	// The file in Base64, with at most 16 MiB and 10,000 lines: CAMT.053, a ZIP archive of such files, or a bank's
	// CSV, XLS or XLSX.
	StatementFile string `json:"statement_file"`
	// The `match_key` of each line that is `recorded` or `returned`, and whose `transfers` are to be voided. It
	// needs `refunds:write` and a recent sign-in.
	Undo []string `json:"undo,omitempty"`
}

// A line of a bank statement, and its match.
type BankStatementLine struct {
	// The name of the payer or the payee.
	Counterparty string `json:"counterparty"`
	// The day on which the bank has booked it.
	Date string `json:"date"`
	// Why it was not recorded, or not taken back.
	Detail string `json:"detail,omitempty"`
	// Its line in a table, or its place in CAMT, from 1.
	Line int64 `json:"line"`
	// For `accept` and `undo`. It changes with the match.
	MatchKey string `json:"match_key"`
	// The evidence for the `suggestions`: `booking_number`, `invoice_number`, `similar_number`, `name` or `amount`.
	MatchReason string `json:"match_reason,omitempty"`
	// `recorded`; `certain`, in a dry run; `likely`; `possible_duplicate` of the `transfers`; `returned` by the
	// bank; `undone`, if it was taken back; or `unmatched`.
	MatchStatus string `json:"match_status"`
	// In minor units. Negative if the money has left the account.
	NetAmount int64 `json:"net_amount"`
	// The payment reference.
	Remittance string `json:"remittance"`
	// The payments to record.
	Suggestions []BankStatementShare `json:"suggestions"`
	// The payments that the line is, may be, or returns.
	Transfers []BankStatementShare `json:"transfers"`
}

// The result of a bank statement.
type BankStatementResult struct {
	// That of all amounts.
	Currency string `json:"currency"`
	// The number of lines that this request has recorded.
	RecordedCount int32 `json:"recorded_count"`
	// All booked lines, as they are afterwards.
	StatementLines []BankStatementLine `json:"statement_lines"`
	// The number of lines that it has taken back.
	UndoneCount int32 `json:"undone_count"`
}

// The payment of one booking or company.
type BankStatementShare struct {
	// In minor units.
	Amount int64 `json:"amount"`
	// The number of that reservation.
	BookingNumber string `json:"booking_number,omitempty"`
	// Absent for a booking.
	CompanyID string `json:"company_id,omitempty"`
	// The name of the booker or the company.
	DebtorName string `json:"debtor_name"`
	// For a company's transfer: the number of its entry.
	EntryNumber *int64 `json:"entry_number,omitempty"`
	// For a suggestion: the open amount that is the nearest to it.
	ExpectedAmount *int64 `json:"expected_amount,omitempty"`
	// For a suggestion: the invoices that it settles.
	InvoiceIds []string `json:"invoice_ids"`
	// For a booking's transfer.
	PaymentID string `json:"payment_id,omitempty"`
	// Absent for a company.
	ReservationID string `json:"reservation_id,omitempty"`
}

// A kind of bed.
type Bed string

const (
	BedKing   Bed = "king"
	BedQueen  Bed = "queen"
	BedDouble Bed = "double"
	BedSingle Bed = "single"
	BedBunk   Bed = "bunk"
	BedSofa   Bed = "sofa"
)

// The meaning of the part of a refund that exceeds the payer's credit.
type BeyondCredit string

const (
	BeyondCreditDiscount BeyondCredit = "discount"
	BeyondCreditDueAgain BeyondCredit = "due_again"
)

// Rooms that are set aside for a group.
type Block struct {
	// The rooms, within 60 nights. Entries for the same room type and night add up.
	Allotments []BlockRooms `json:"allotments"`
	// The hotel's page with the block's dates and rooms, for its guests.
	BookingURL string `json:"booking_url"`
	// The organiser.
	CompanyID string `json:"company_id,omitempty"`
	// The charges that go to the organiser; by default as for its other bookings. A change applies to later
	// pick-ups.
	CompanyPays CompanyPays `json:"company_pays,omitempty"`
	// When it was created.
	CreatedAt time.Time `json:"created_at"`
	// The currency of the agreed prices.
	Currency string `json:"currency"`
	// When this business day ends, the rooms that are not picked up go back on sale. A new date sets them aside
	// again.
	CutOff string `json:"cut_off"`
	// The most rooms a night that one guest can take by the link, in all bookings and holds with their mailbox,
	// account or browser. It does not bind staff.
	GuestRoomsMax int32 `json:"guest_rooms_max"`
	// The hotel.
	HotelID string `json:"hotel_id"`
	// Its id.
	ID string `json:"id"`
	// Whether the link and the code take no bookings for now. The rooms stay set aside, and staff can book them.
	LinkClosed bool `json:"link_closed"`
	// The name of the group or the event. Guests who open the booking link see it.
	Name string `json:"name"`
	// The pick-up, by room type and night.
	Nights []BlockNight `json:"nights"`
	// The code with which guests and partners book from it. It works unless `link_closed` is set, until it is
	// replaced or the block is released or cancelled.
	PromoCode string `json:"promo_code"`
	// When its remaining rooms went back on sale.
	ReleasedAt *time.Time `json:"released_at,omitempty"`
	// Only a `definite` block takes rooms off sale. A `cancelled` one takes no bookings.
	Status BlockStatus `json:"status"`
	// When it was last changed or released. A pick-up does not count.
	UpdatedAt time.Time `json:"updated_at"`
}

// Rooms that are set aside for a group.
type BlockCreate struct {
	// The rooms, within 60 nights. Entries for the same room type and night add up.
	Allotments []BlockRoomsCreate `json:"allotments"`
	// The organiser.
	CompanyID string `json:"company_id,omitempty"`
	// The charges that go to the organiser; by default as for its other bookings. A change applies to later
	// pick-ups.
	CompanyPays CompanyPays `json:"company_pays,omitempty"`
	// When this business day ends, the rooms that are not picked up go back on sale. A new date sets them aside
	// again.
	CutOff string `json:"cut_off"`
	// The most rooms a night that one guest can take by the link, in all bookings and holds with their mailbox,
	// account or browser. It does not bind staff.
	GuestRoomsMax *int32 `json:"guest_rooms_max,omitempty"`
	// Whether the link and the code take no bookings for now. The rooms stay set aside, and staff can book them.
	LinkClosed *bool `json:"link_closed,omitempty"`
	// The name of the group or the event. Guests who open the booking link see it.
	Name string `json:"name"`
	// Only a `definite` block takes rooms off sale. A `cancelled` one takes no bookings.
	Status BlockStatus `json:"status"`
}

// The object after the event.
type BlockEventData struct {
	// A block, without its name, its code and its rooms.
	Object EventBlock `json:"object"`
}

// How much a block can cost its organiser.
type BlockExposure struct {
	// The charges of its reservations and holds that go to the organiser, invoiced or not.
	BookedTotal Money `json:"booked_total"`
	// The same if all rooms that are left are picked up, at the agreed or standard prices with their taxes. Their
	// tourist tax and extras come on top.
	TotalIfPickedUp Money `json:"total_if_picked_up"`
}

// The pick-up of a room type on one night.
type BlockNight struct {
	// The date on which the night begins.
	Date string `json:"date"`
	// The number of rooms that its reservations hold or have booked. Those beyond `rooms` came from general
	// inventory.
	PickedUp int32 `json:"picked_up"`
	// The room type.
	RoomTypeID string `json:"room_type_id"`
	// The number of rooms in the block.
	Rooms int32 `json:"rooms"`
	// The number of rooms that can still be picked up; 0 after the release.
	RoomsLeft int32 `json:"rooms_left"`
}

// One page of a list.
type BlockPage struct {
	// The items of this page.
	Items []Block `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// Rooms of one type for some nights, at one rate.
type BlockRooms struct {
	// The agreed price of a room for each of these nights, for any number of guests, in minor units. Absent: the
	// rate plan's prices.
	Amount *int64 `json:"amount,omitempty"`
	// The first night.
	CheckIn string `json:"check_in"`
	// The day after the last night.
	CheckOut string `json:"check_out"`
	// The number of rooms.
	Count int32 `json:"count"`
	// The rate plan, which can be a private one. Pick-ups have its meals and its terms.
	RatePlanID string `json:"rate_plan_id"`
	// The room type of the rate plan.
	RoomTypeID string `json:"room_type_id"`
}

// Rooms of one type for some nights, at one rate.
type BlockRoomsCreate struct {
	// The agreed price of a room for each of these nights, for any number of guests, in minor units. Absent: the
	// rate plan's prices.
	Amount *int64 `json:"amount,omitempty"`
	// The first night.
	CheckIn string `json:"check_in"`
	// The day after the last night.
	CheckOut string `json:"check_out"`
	// The number of rooms.
	Count int32 `json:"count"`
	// The rate plan, which can be a private one. Pick-ups have its meals and its terms.
	RatePlanID string `json:"rate_plan_id"`
}

// Only a `definite` block takes rooms off sale. A `cancelled` one takes no bookings.
type BlockStatus string

const (
	BlockStatusTentative BlockStatus = "tentative"
	BlockStatusDefinite  BlockStatus = "definite"
	BlockStatusCancelled BlockStatus = "cancelled"
)

// Changes. Absent members are unchanged.
type BlockUpdate struct {
	// The rooms, within 60 nights. Entries for the same room type and night add up.
	Allotments *[]BlockRoomsCreate `json:"allotments,omitempty"`
	// The organiser.
	CompanyID *Nullable[string] `json:"company_id,omitempty"`
	// The charges that go to the organiser; by default as for its other bookings. A change applies to later
	// pick-ups.
	CompanyPays *Nullable[CompanyPays] `json:"company_pays,omitempty"`
	// When this business day ends, the rooms that are not picked up go back on sale. A new date sets them aside
	// again.
	CutOff *string `json:"cut_off,omitempty"`
	// The most rooms a night that one guest can take by the link, in all bookings and holds with their mailbox,
	// account or browser. It does not bind staff.
	GuestRoomsMax *int32 `json:"guest_rooms_max,omitempty"`
	// Whether the link and the code take no bookings for now. The rooms stay set aside, and staff can book them.
	LinkClosed *bool `json:"link_closed,omitempty"`
	// The name of the group or the event. Guests who open the booking link see it.
	Name *string `json:"name,omitempty"`
	// Only a `definite` block takes rooms off sale. A `cancelled` one takes no bookings.
	Status *BlockStatus `json:"status,omitempty"`
}

// An extra of an offer or a reservation. One whose quantity has changed during the stay is listed once for each
// period.
type BookedExtra struct {
	// Its price for all of these, in minor units, without a tax that is added.
	Amount int64 `json:"amount"`
	// True for a compulsory charge, which cannot be removed. Absent for an extra that was chosen.
	Compulsory *bool `json:"compulsory,omitempty"`
	// The date of its first charge.
	Date string `json:"date"`
	// The extra.
	ExtraID string `json:"extra_id"`
	// Its name at the time of booking.
	Name string `json:"name"`
	// The number of nights. Absent if it is charged once.
	NightCount *int32 `json:"night_count,omitempty"`
	// The number of items or persons.
	Quantity int32 `json:"quantity"`
}

// The dates of a reservation that a filter applies to.
type BookingDateType string

const (
	BookingDateTypeArrival BookingDateType = "arrival"
	BookingDateTypeStay    BookingDateType = "stay"
	BookingDateTypeBooking BookingDateType = "booking"
)

// The state of a hotel's books.
type Books struct {
	// Those of the requested period, by date.
	ClosedDays []ClosedDay `json:"closed_days"`
	// The currency of all their amounts (ISO 4217).
	Currency string `json:"currency"`
	// The day on which they begin.
	FirstDay string `json:"first_day"`
	// The first day that is not closed.
	OpenDay string `json:"open_day"`
	// Whether the server's bank is one for tests. Going live then starts new books.
	Test bool `json:"test"`
}

// The object after the event.
type BusinessDayEventData struct {
	// A closed day of the books.
	Object EventBusinessDay `json:"object"`
}

// The company or person that an invoice is addressed to.
type Buyer struct {
	// Street and number.
	Address string `json:"address"`
	// The city, town or village.
	City string `json:"city"`
	// ISO 3166-1 alpha-2.
	Country string `json:"country"`
	// The company or person.
	Name string `json:"name"`
	// The postcode, in places that have one.
	Postcode string `json:"postcode,omitempty"`
	// The buyer's order number or cost centre.
	Reference string `json:"reference,omitempty"`
	// The VAT id with its country prefix, or another tax number.
	VatID string `json:"vat_id,omitempty"`
}

// A change of a calendar that was made.
type CalendarChange struct {
	// When it was made.
	At time.Time `json:"at"`
	// The user or client that made it.
	By string `json:"by"`
	// Counts the changes of the hotel.
	ChangeNumber int64 `json:"change_number"`
	// The first night.
	From string `json:"from"`
	// The room types.
	RoomTypeIds []string `json:"room_type_ids"`
	// The last night, included.
	To string `json:"to"`
	// Whether it was undone.
	Undone bool `json:"undone"`
}

// One page of a list.
type CalendarChangePage struct {
	// The items of this page.
	Items []CalendarChange `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// A portal's feed with the closed nights of one room.
type CalendarFeed struct {
	// The user or client that added it.
	By string `json:"by"`
	// Secret: the address of the room's own feed for this portal, without the portal's closures.
	CalendarURL string `json:"calendar_url"`
	// The name of the portal.
	Channel string `json:"channel"`
	// The number of its nights that were not over when it was last read.
	ClosedNights int32 `json:"closed_nights"`
	// Why the last attempt failed.
	Error string `json:"error,omitempty"`
	// When it was last read.
	FetchedAt *time.Time `json:"fetched_at,omitempty"`
	// `fed_…`
	ID string `json:"id"`
	// Whether only Airbnb's reservations close the room.
	OnlyReservations bool `json:"only_reservations"`
	// The room.
	RoomID string `json:"room_id"`
	// Whether it could not be read for two hours, or not at all.
	Stale bool `json:"stale"`
	// The number of its events that could not be read. The others count.
	UnreadableEvents int32 `json:"unreadable_events"`
	// The address of the feed.
	URL string `json:"url"`
}

// A portal's feed to read.
type CalendarFeedCreate struct {
	// The name of the portal: `Airbnb`.
	Channel string `json:"channel"`
	// The room that the portal sells.
	RoomID string `json:"room_id"`
	// The address that the portal shows for the export of its calendar: `https://` or `webcal://`.
	URL string `json:"url"`
}

// One page of a list.
type CalendarFeedPage struct {
	// The items of this page.
	Items []CalendarFeed `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// A matter to check at a portal. A feed has at most one of each kind.
type CalendarFeedTask struct {
	// The feed.
	FeedID string `json:"feed_id"`
	// The first affected night. Absent if the task is about the whole feed.
	From string `json:"from,omitempty"`
	// The reason.
	Kind CalendarFeedTaskKind `json:"kind"`
	// Its room.
	RoomID string `json:"room_id"`
	// The last affected night.
	To string `json:"to,omitempty"`
}

// Why a calendar feed needs attention.
type CalendarFeedTaskKind string

const (
	CalendarFeedTaskKindStale                 CalendarFeedTaskKind = "stale"
	CalendarFeedTaskKindUnreadableEvents      CalendarFeedTaskKind = "unreadable_events"
	CalendarFeedTaskKindPossibleDoubleBooking CalendarFeedTaskKind = "possible_double_booking"
	CalendarFeedTaskKindReopening             CalendarFeedTaskKind = "reopening"
	CalendarFeedTaskKindReopened              CalendarFeedTaskKind = "reopened"
	CalendarFeedTaskKindStayDropped           CalendarFeedTaskKind = "stay_dropped"
	CalendarFeedTaskKindArriving              CalendarFeedTaskKind = "arriving"
	CalendarFeedTaskKindPossibleDuplicate     CalendarFeedTaskKind = "possible_duplicate"
	CalendarFeedTaskKindMovingBlock           CalendarFeedTaskKind = "moving_block"
)

// Changes. Absent members are unchanged.
type CalendarFeedUpdate struct {
	// Whether only Airbnb's reservations close the room, and not its blocks. Other portals' feeds do not tell them
	// apart.
	OnlyReservations *bool `json:"only_reservations,omitempty"`
}

// A night of a room type.
type CalendarNight struct {
	// The part of `taken` that definite blocks keep for their guests.
	Blocked int32 `json:"blocked"`
	// Whether the day is closed to arrival.
	ClosedToArrival bool `json:"closed_to_arrival"`
	// Whether the day is closed to departure.
	ClosedToDeparture bool `json:"closed_to_departure"`
	// The date on which the night begins.
	Date string `json:"date"`
	// The minimum stay of guests who arrive on this day, in nights.
	MinStay int32 `json:"min_stay"`
	// The prices that are set for this night. The others follow from the rate plan and the season.
	OwnPrices []NightPrice `json:"own_prices"`
	// The prices of the rate plans.
	Prices []NightPrice `json:"prices"`
	// The further restrictions that are set for single rate plans. For all that apply, see `getAri`.
	RatePlanRestrictions []RatePlanRestriction `json:"rate_plan_restrictions"`
	// The number of rooms, if it differs from the room type's own; null: the same.
	Rooms *int32 `json:"rooms"`
	// The number of rooms that can be sold, with the room type's `max_overbooking`; 0 while the night is closed.
	RoomsLeft int32 `json:"rooms_left"`
	// Whether the night is closed for sale.
	StopSell bool `json:"stop_sell"`
	// The number of rooms held, sold or blocked.
	Taken int32 `json:"taken"`
}

// One page of a list.
type CalendarNightPage struct {
	// The items of this page.
	Items []CalendarNight `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// Changes to each night of a range. Absent members are unchanged.
type CalendarUpdate struct {
	// Whether a price of 0 is meant. Otherwise it is refused.
	AllowZeroPrice *bool `json:"allow_zero_price,omitempty"`
	// Whether these days are closed to arrival.
	ClosedToArrival *bool `json:"closed_to_arrival,omitempty"`
	// Whether these days are closed to departure.
	ClosedToDeparture *bool `json:"closed_to_departure,omitempty"`
	// The first night.
	From string `json:"from"`
	// The minimum stay of guests who arrive on these days, in nights.
	MinStay *int32 `json:"min_stay,omitempty"`
	// Prices of rate plans.
	Prices *[]NightPriceUpdate `json:"prices,omitempty"`
	// Restrictions of single rate plans. They apply in addition to those of the room type.
	RatePlanRestrictions *[]RatePlanRestrictionUpdate `json:"rate_plan_restrictions,omitempty"`
	// The number of rooms; null: the room type's own number again.
	Rooms *Nullable[int32] `json:"rooms,omitempty"`
	// Whether the nights are closed for sale.
	StopSell *bool `json:"stop_sell,omitempty"`
	// The last night, included.
	To string `json:"to"`
	// Only these days of the week; all by default.
	Weekdays *[]Weekday `json:"weekdays,omitempty"`
}

// How much an update of calendars changes. Nights that have its values already do not count.
type CalendarUpdateResult struct {
	// The number of dates on which any value changes.
	NightCount int32 `json:"night_count"`
	// The number of room types of which any value changes.
	RoomTypeCount int32 `json:"room_type_count"`
}

// The cancellation terms of a rate plan. A fee is in percent or in nights, and excludes tourist taxes and
// extras.
type CancellationRule struct {
	// The fee as the price of so many first nights.
	FeeNights *int32 `json:"fee_nights,omitempty"`
	// The fee in percent of the price. Required without `fee_nights`, and 0 or absent with it.
	FeePercent *int32 `json:"fee_percent,omitempty"`
	// Cancellation is free until this many hours before check-in begins on the day of arrival; absent: never free.
	FreeUntilHours *int32 `json:"free_until_hours,omitempty"`
	// Higher fees that begin later, the earliest first. The highest fee that has begun applies.
	Steps []CancellationRuleStep `json:"steps,omitempty"`
}

// A later cancellation fee of a rate plan.
type CancellationRuleStep struct {
	// The fee as the price of so many first nights.
	FeeNights *int32 `json:"fee_nights,omitempty"`
	// The fee in percent of the price. Required without `fee_nights`, and 0 or absent with it.
	FeePercent *int32 `json:"fee_percent,omitempty"`
	// The fee begins this many hours before check-in.
	HoursBefore int32 `json:"hours_before"`
}

// Changes. Absent members are unchanged.
type CancellationRuleUpdate struct {
	// The fee as the price of so many first nights.
	FeeNights *Nullable[int32] `json:"fee_nights,omitempty"`
	// The fee in percent of the price. Required without `fee_nights`, and 0 or absent with it.
	FeePercent *Nullable[int32] `json:"fee_percent,omitempty"`
	// Cancellation is free until this many hours before check-in begins on the day of arrival; absent: never free.
	FreeUntilHours *Nullable[int32] `json:"free_until_hours,omitempty"`
	// Higher fees that begin later, the earliest first. The highest fee that has begun applies.
	Steps *[]CancellationRuleStep `json:"steps,omitempty"`
}

// A later cancellation fee.
type CancellationStep struct {
	// The fee applies after this instant.
	BeginsAt time.Time `json:"begins_at"`
	// The fee for all rooms.
	Fee Money `json:"fee"`
}

// The cancellation terms.
type CancellationTerms struct {
	// Guests and partners can cancel until this instant, the end of the check-in day at the hotel.
	CancellableUntil time.Time `json:"cancellable_until"`
	// The cancellation fee after that.
	Fee Money `json:"fee"`
	// Cancellation is free until this instant; null: never free.
	FreeUntil *time.Time `json:"free_until"`
	// Higher fees that begin later, the earliest first. Omitted if there are none.
	Steps []CancellationStep `json:"steps,omitempty"`
}

// Who cancelled a reservation.
type CancelledBy string

const (
	CancelledByGuest   CancelledBy = "guest"
	CancelledByHotel   CancelledBy = "hotel"
	CancelledByPartner CancelledBy = "partner"
)

// The sums of a business day.
type CashDay struct {
	// The cash that each person has handled. A reversal counts for the person whose entry it reverses.
	Cashiers []CashDayPerson `json:"cashiers"`
	// The cash in the drawer after the day's last entry so far.
	ClosingBalance Balance `json:"closing_balance"`
	// The business date.
	Date string `json:"date"`
	// The cash in the drawer before the day's first entry.
	OpeningBalance Balance `json:"opening_balance"`
	// The payments and refunds by each method that has any.
	Takings []CashDayMethod `json:"takings"`
}

// The takings of a day by one method.
type CashDayMethod struct {
	// The method, as in reports.
	PaymentMethod string `json:"payment_method"`
	// The payments, in minor units.
	ReceivedAmount int64 `json:"received_amount"`
	// The refunds, in minor units.
	RefundedAmount int64 `json:"refunded_amount"`
}

// The cash that one person has handled on a day.
type CashDayPerson struct {
	// The user or client, if that is known.
	By string `json:"by,omitempty"`
	// The name that the hotel keeps for that user.
	ByName string `json:"by_name,omitempty"`
	// The differences of counts, in minor units; negative if cash was short.
	DifferenceAmount int64 `json:"difference_amount"`
	// The payouts, in minor units.
	PayoutAmount int64 `json:"payout_amount"`
	// The payments, in minor units.
	ReceivedAmount int64 `json:"received_amount"`
	// The refunds, in minor units.
	RefundedAmount int64 `json:"refunded_amount"`
}

// An entry of the cash book.
type CashEntry struct {
	// In minor units; negative if cash has left the drawer. For a `count` it is the difference.
	Amount int64 `json:"amount"`
	// When it was made.
	At time.Time `json:"at"`
	// The cash in the drawer after it. For a `count` it is the cash that was counted.
	Balance Balance `json:"balance"`
	// The user or client that has handled the cash, if that is known.
	By string `json:"by,omitempty"`
	// The name that the hotel keeps for that user.
	ByName string `json:"by_name,omitempty"`
	// The company of a payment or a refund.
	CompanyID string `json:"company_id,omitempty"`
	// The business date.
	Date string `json:"date"`
	// From 1, without gaps.
	EntryNumber int64 `json:"entry_number"`
	// For a `count`: the cash that the drawer should have had, in minor units.
	ExpectedAmount *int64 `json:"expected_amount,omitempty"`
	// The kind of an entry: `cash_in` is the opening float or other cash from the safe, `cash_out` goes to the safe
	// or the bank, a `payout` is an expense, and a `tip_payout` gives tips to staff. A `payment` or a `refund`
	// follows that of a reservation, a company or a sale.
	Kind CashEntryKind `json:"kind"`
	// The text that staff has given.
	Reason string `json:"reason,omitempty"`
	// The reservation of a payment or a refund.
	ReservationID string `json:"reservation_id,omitempty"`
	// Its reversal.
	ReversedByEntryNumber *int64 `json:"reversed_by_entry_number,omitempty"`
	// The entry that it reverses.
	ReversesEntryNumber *int64 `json:"reverses_entry_number,omitempty"`
	// The sale of a payment.
	SaleNumber *int32 `json:"sale_number,omitempty"`
}

// An entry that staff makes.
type CashEntryCreate struct {
	// Confirms a `tip_payout` of more than the tips that are owed.
	AllowOverdraft *bool `json:"allow_overdraft,omitempty"`
	// In minor units of the hotel's currency. For a `count`, all cash in the drawer; for others, more than 0.
	Amount int64 `json:"amount"`
	// The kind of an entry that staff makes: `cash_in` is the opening float or other cash from the safe, `cash_out`
	// goes to the safe or the bank, a `payout` is an expense, and a `tip_payout` gives tips to staff. A `count`
	// states the cash in the drawer.
	Kind ManualCashKind `json:"kind"`
	// Required for a `payout`. An erasure keeps it, so it must not name a guest.
	Reason string `json:"reason,omitempty"`
}

// The kind of an entry: `cash_in` is the opening float or other cash from the safe, `cash_out` goes to the safe
// or the bank, a `payout` is an expense, and a `tip_payout` gives tips to staff. A `payment` or a `refund`
// follows that of a reservation, a company or a sale.
type CashEntryKind string

const (
	CashEntryKindCashIn    CashEntryKind = "cash_in"
	CashEntryKindCashOut   CashEntryKind = "cash_out"
	CashEntryKindPayout    CashEntryKind = "payout"
	CashEntryKindCount     CashEntryKind = "count"
	CashEntryKindReversal  CashEntryKind = "reversal"
	CashEntryKindPayment   CashEntryKind = "payment"
	CashEntryKindRefund    CashEntryKind = "refund"
	CashEntryKindTipPayout CashEntryKind = "tip_payout"
)

// One page of a list.
type CashEntryPage struct {
	// The items of this page.
	Items []CashEntry `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// Whether a hotel records payments in cash: `on` or `off`.
type CashPayments string

const (
	CashPaymentsOn  CashPayments = "on"
	CashPaymentsOff CashPayments = "off"
)

// The amounts of a portal's booking.
type ChannelAmounts struct {
	// The fee of a cancellation or a no-show.
	CancellationFee *Money `json:"cancellation_fee,omitempty"`
	// The amount that the portal collects.
	Collected *Money `json:"collected,omitempty"`
	// The portal's commission.
	Commission *Money `json:"commission,omitempty"`
	// The tourist tax within that price.
	IncludedTouristTax *Money `json:"included_tourist_tax,omitempty"`
	// The amount that was paid to the hotel at the channel manager.
	Paid *Money `json:"paid,omitempty"`
	// The price of all its rooms.
	Total *Money `json:"total,omitempty"`
}

// A hotel's connection to a channel manager.
type ChannelConnection struct {
	// Whether it is on.
	Active bool `json:"active"`
	// The nights, counted for each room, that may have changed and are not sent yet.
	BacklogNights int32 `json:"backlog_nights"`
	// Whether its rooms are being closed, after which it switches off.
	Closing bool `json:"closing"`
	// The end of the last comparison of all nights and bookings.
	ComparedAt *time.Time `json:"compared_at,omitempty"`
	// Whether the listings are being read again, or all nights compared.
	Comparing bool `json:"comparing"`
	// The credits of the channel manager's rate limit that the last exchange left.
	CreditsLeft *int64 `json:"credits_left,omitempty"`
	// Values at the channel manager that were not as expected: the open ones first, then the newest.
	Differences []ChannelDifference `json:"differences"`
	// The last exchange without a failure.
	ExchangedAt *time.Time `json:"exchanged_at,omitempty"`
	// Absent while exchanges succeed.
	Failure *ChannelFailure `json:"failure,omitempty"`
	// The listings of the account at the channel manager, as they were last read.
	Listings []ChannelListing `json:"listings"`
	// Absent until rooms are mapped.
	Mapping *ChannelMapping `json:"mapping,omitempty"`
	// The differences beyond those listed. They are corrected like the others.
	OmittedCount int64 `json:"omitted_count"`
	// Its stage.
	Status ChannelConnectionStatus `json:"status"`
	// The address to enter as the channel manager's booking webhook. Without it, bookings arrive by polling.
	WebhookURL string `json:"webhook_url"`
}

// The access to an account at Beds24.
type ChannelConnectionCreate struct {
	// An invite code that can read `bookings`, `bookings-personal`, `bookings-financial` and `properties`, and read
	// and write `inventory`. It works once, within 24 hours.
	InviteCode string `json:"invite_code"`
}

// The stage of a connection.
type ChannelConnectionStatus string

const (
	ChannelConnectionStatusConnecting ChannelConnectionStatus = "connecting"
	ChannelConnectionStatusNeedsCode  ChannelConnectionStatus = "needs_code"
	ChannelConnectionStatusOff        ChannelConnectionStatus = "off"
	ChannelConnectionStatusOn         ChannelConnectionStatus = "on"
)

// Changes. Absent members are unchanged.
type ChannelConnectionUpdate struct {
	// Whether the connection is on. While it is off, the channel manager keeps selling with its last values.
	Active *bool `json:"active,omitempty"`
	// The listing and its rooms. The listing changes only while the connection is off.
	Mapping *ChannelMappingUpdate `json:"mapping,omitempty"`
}

// A portal's booking: either the members of its `Reservation`, or only `channel_message`.
type ChannelDelivery struct {
	// When the guest plans to arrive, in the hotel's time. A time before noon is that of the next day.
	ArrivalTime string `json:"arrival_time,omitempty"`
	// The sum of the folio, with the taxes that are paid at the hotel; for a hold, its total. A refund counts from
	// when it is on its way.
	Balance *Balance `json:"balance,omitempty"`
	// The block that it is a pick-up of.
	BlockID string `json:"block_id,omitempty"`
	// The booking number that the guest has, short enough to be said over the phone.
	BookingNumber string `json:"booking_number,omitempty"`
	// The cancellation terms as quoted.
	Cancellation *CancellationTerms `json:"cancellation,omitempty"`
	// Who cancelled it: `guest`, `hotel` or `partner` (the OAuth client that made it).
	CancelledBy CancelledBy `json:"cancelled_by,omitempty"`
	// The change of the stay that waits for its payment, else the latest one.
	Change *StayChange `json:"change,omitempty"`
	// Its message in the inbox, if that waits or has made no reservation.
	ChannelMessage *ChannelMessage `json:"channel_message,omitempty"`
	// The check-in date.
	CheckIn string `json:"check_in,omitempty"`
	// The check-out date.
	CheckOut string `json:"check_out,omitempty"`
	// The age of each child. Omitted if there are none.
	Children []int32 `json:"children,omitempty"`
	// The company that has booked, or whose rate it has.
	CompanyID string `json:"company_id,omitempty"`
	// The part of the total that goes to the accounts of companies, and is no part of `balance`. Omitted if there is
	// none.
	CompanyTotal *Money `json:"company_total,omitempty"`
	// When it was created.
	CreatedAt *time.Time `json:"created_at,omitempty"`
	// Present and true if the guests leave on the day of their arrival. The price is then on the folio, and
	// `check_out` is the next day.
	DayUse *bool `json:"day_use,omitempty"`
	// The hotel's local date of check-out; only after check-out. Before the booked date it is an early departure,
	// which releases the nights that are left: `nightly`, the taxes and `total` are then those of the nights stayed.
	DepartedOn string `json:"departed_on,omitempty"`
	// The extras in the total. Omitted if there are none.
	Extras []BookedExtra `json:"extras,omitempty"`
	// The fee of a cancellation, a no-show or an early departure.
	Fee *Money `json:"fee,omitempty"`
	// The fee if the guest or partner cancelled it now. It can exceed `paid`: then the saved card is charged the
	// rest.
	FeeIfCancelledNow *Money `json:"fee_if_cancelled_now,omitempty"`
	// The guest of a reservation.
	Guest *ReservationGuest `json:"guest,omitempty"`
	// The guest's record at the hotel, once the reservation is confirmed. Only for its staff with
	// `reservations:read`.
	GuestID string `json:"guest_id,omitempty"`
	// The number of guests, with the children.
	Guests *int32 `json:"guests,omitempty"`
	// When the hold ends; only while held.
	HoldExpiresAt *time.Time `json:"hold_expires_at,omitempty"`
	// The hotel.
	HotelID string `json:"hotel_id,omitempty"`
	// Its id.
	ID string `json:"id,omitempty"`
	// Who receives the invoice.
	InvoiceAddress *InvoiceAddress `json:"invoice_address,omitempty"`
	// The meals in the price, as they were offered. Absent if the hotel did not state them.
	MealPlan MealPlan `json:"meal_plan,omitempty"`
	// The price of each night for all rooms, in minor units.
	Nightly []Nightly `json:"nightly,omitempty"`
	// The last day of an option, in the hotel's time zone. It stays when the option is accepted or has ended.
	OptionUntil string `json:"option_until,omitempty"`
	// All payments, less the refunds that were made or ordered.
	Paid *Money `json:"paid,omitempty"`
	// When it is paid, and what a hold waits for.
	Payment *ReservationPayment `json:"payment,omitempty"`
	// The open payment, or the first that succeeded.
	PaymentID string `json:"payment_id,omitempty"`
	// The credit that staff has to pay out, because it came from payments that the bank cannot refund. Only for
	// staff, and omitted if there is none.
	PayoutDue *Money `json:"payout_due,omitempty"`
	// The promotion code whose discount the prices have.
	PromoCode string `json:"promo_code,omitempty"`
	// The rate plan; for different rooms, of the first.
	RatePlanID string `json:"rate_plan_id,omitempty"`
	// The name of the rate plan at the time of booking.
	RatePlanName string `json:"rate_plan_name,omitempty"`
	// The booker's own reference.
	Reference string `json:"reference,omitempty"`
	// The state of the refunds; absent if there are none. The refund of a no-show or an early departure is sent at
	// the end of the hotel's day, because until then these can be undone.
	Refund *ReservationRefund `json:"refund,omitempty"`
	// The refund if the guest or partner cancelled it now.
	RefundIfCancelledNow *Money `json:"refund_if_cancelled_now,omitempty"`
	// Special requests.
	Requests string `json:"requests,omitempty"`
	// The room type; for different rooms, of the first. See `stays`.
	RoomTypeID string `json:"room_type_id,omitempty"`
	// The name of the room type at the time of booking.
	RoomTypeName string `json:"room_type_name,omitempty"`
	// The number of rooms.
	Rooms *int32 `json:"rooms,omitempty"`
	// Where it was made: `website`, `front_desk`, `partner`, `import`, or the name of a channel.
	Source string `json:"source,omitempty"`
	// The status of a reservation in requests and responses.
	Status ReservationStatus `json:"status,omitempty"`
	// One for each room, and for each that was cancelled alone.
	Stays []ReservationStay `json:"stays,omitempty"`
	// Mandatory taxes and fees, of the nights and the extras.
	Taxes []Tax `json:"taxes,omitempty"`
	// The taxes that guests pay at the hotel. They are not part of the total. Omitted if there are none.
	TaxesAtHotel []TaxAtHotel `json:"taxes_at_hotel,omitempty"`
	// Whether it was made with a test bank, or at a demo hotel.
	Test *bool `json:"test,omitempty"`
	// The hotel's time zone.
	TimeZone string `json:"time_zone,omitempty"`
	// The history.
	Timeline []TimelineEntry `json:"timeline,omitempty"`
	// The total price.
	Total *Money `json:"total,omitempty"`
	// The refunds in the bank's dashboard that exceeded the payer's credit, until staff calls `explainRefund`. Only
	// for staff, and omitted if there are none.
	UnexplainedRefunds []UnexplainedRefund `json:"unexplained_refunds,omitempty"`
	// When it was last changed.
	UpdatedAt *time.Time `json:"updated_at,omitempty"`
	// Only in the response to a check-in, a check-out or a portal's delivery that staff should look into.
	Warnings []ReservationWarning `json:"warnings,omitempty"`
}

// A value at the channel manager that was not as expected.
type ChannelDifference struct {
	// The portal of the booking.
	Channel string `json:"channel,omitempty"`
	// Whether both sides agree again.
	Corrected bool `json:"corrected"`
	// The rate at the channel manager, or the portal's number of the booking.
	ExternalID string `json:"external_id,omitempty"`
	// The room at the channel manager.
	ExternalRoomID string `json:"external_room_id"`
	// The same at the channel manager.
	ExternalValue *int64 `json:"external_value,omitempty"`
	// When it was last found.
	FoundAt time.Time `json:"found_at"`
	// The first night.
	From string `json:"from"`
	// Its subject. Staff has to handle `booking_gone`, `booking_unreadable` and `refused`; the others are corrected.
	Kind string `json:"kind"`
	// The hotel's number of free rooms, or its `amount` for the rate. Absent for a closed rate.
	OwnValue *int64 `json:"own_value,omitempty"`
	// With `refused`: the way in which the channel manager keeps differing.
	Refusal ChannelRefusal `json:"refusal,omitempty"`
	// The last night.
	To string `json:"to"`
}

// A value of a portal's booking that was not understood.
type ChannelDoubt struct {
	// The sender's name of the field.
	ChannelField string `json:"channel_field"`
	// The sender's value.
	ChannelText string `json:"channel_text"`
	// An unknown `status` or `item`, a `figure` that cannot be right, or a `sum` of parts that is not the price.
	Kind ChannelDoubtKind `json:"kind"`
}

// The kind of a value that was not understood.
type ChannelDoubtKind string

const (
	ChannelDoubtKindStatus ChannelDoubtKind = "status"
	ChannelDoubtKindItem   ChannelDoubtKind = "item"
	ChannelDoubtKindFigure ChannelDoubtKind = "figure"
	ChannelDoubtKindSum    ChannelDoubtKind = "sum"
)

// The reason why exchanges fail. They are retried.
type ChannelFailure struct {
	// The error of the channel manager or the network, or the missing scopes. It can be empty.
	Detail string `json:"detail"`
	// The cause.
	Kind ChannelFailureKind `json:"kind"`
	// The first of these failures.
	Since time.Time `json:"since"`
}

// The cause of a failure. `code_refused`, `unauthorized` and `missing_scopes` need a new invite code.
type ChannelFailureKind string

const (
	ChannelFailureKindCodeRefused     ChannelFailureKind = "code_refused"
	ChannelFailureKindUnauthorized    ChannelFailureKind = "unauthorized"
	ChannelFailureKindMissingScopes   ChannelFailureKind = "missing_scopes"
	ChannelFailureKindUnreachable     ChannelFailureKind = "unreachable"
	ChannelFailureKindOutOfCredits    ChannelFailureKind = "out_of_credits"
	ChannelFailureKindRejected        ChannelFailureKind = "rejected"
	ChannelFailureKindMappingOutdated ChannelFailureKind = "mapping_outdated"
	ChannelFailureKindInternal        ChannelFailureKind = "internal"
)

// The guest of a portal's reservation. A value that is empty or invalid is left out.
type ChannelGuest struct {
	// The country of residence (ISO 3166-1 alpha-2, in any case), for statistics.
	Country string `json:"country,omitempty"`
	// The email address.
	Email string `json:"email,omitempty"`
	// Ignored, because the portal writes to the guest.
	Language string `json:"language,omitempty"`
	// The full name.
	Name string `json:"name,omitempty"`
	// The phone number.
	Phone string `json:"phone,omitempty"`
}

// A text that both the desk and a portal can change.
type ChannelGuestField string

const (
	ChannelGuestFieldName     ChannelGuestField = "name"
	ChannelGuestFieldEmail    ChannelGuestField = "email"
	ChannelGuestFieldPhone    ChannelGuestField = "phone"
	ChannelGuestFieldCountry  ChannelGuestField = "country"
	ChannelGuestFieldRequests ChannelGuestField = "requests"
)

// A hotel at the channel manager.
type ChannelListing struct {
	// Unless it is the hotel's currency, no price is sent.
	Currency string `json:"currency,omitempty"`
	// Its id there.
	ExternalID string `json:"external_id"`
	// Its room types.
	ExternalRooms []ChannelListingRoom `json:"external_rooms"`
	// Its name there.
	Name string `json:"name"`
}

// A rate of a room at the channel manager.
type ChannelListingRate struct {
	// Its id within the room.
	ExternalID string `json:"external_id"`
	// Its price is for up to so many guests. Absent: for as many as the room sleeps.
	GuestCount *int32 `json:"guest_count,omitempty"`
	// Its name there.
	Name string `json:"name"`
}

// A room type at the channel manager.
type ChannelListingRoom struct {
	// Its id there.
	ExternalID string `json:"external_id"`
	// Its name there.
	Name string `json:"name"`
	// The rates that can be mapped: at Beds24, the daily price rules that are not linked to another.
	Rates []ChannelListingRate `json:"rates"`
}

// The room types and rate plans that a listing at the channel manager sells.
type ChannelMapping struct {
	// One of the connection's `listings`.
	ExternalID string `json:"external_id"`
	// Each room at most once. Rooms with the same room type share its free rooms, and the first ones are offered
	// first.
	RoomMappings []ChannelRoomMapping `json:"room_mappings"`
}

// Changes. Absent members are unchanged.
type ChannelMappingUpdate struct {
	// One of the connection's `listings`.
	ExternalID *string `json:"external_id,omitempty"`
	// Each room at most once. Rooms with the same room type share its free rooms, and the first ones are offered
	// first.
	RoomMappings *[]ChannelRoomMapping `json:"room_mappings,omitempty"`
}

// The latest message about a portal's booking.
type ChannelMessage struct {
	// Its amounts as they were read.
	BookingAmounts ChannelAmounts `json:"booking_amounts"`
	// Whether the portal has cancelled it.
	Cancelled bool `json:"cancelled"`
	// The portal.
	Channel string `json:"channel"`
	// The first arrival.
	CheckIn string `json:"check_in,omitempty"`
	// The last departure.
	CheckOut string `json:"check_out,omitempty"`
	// When it was received.
	CreatedAt time.Time `json:"created_at"`
	// The values that were not understood, while the message is open.
	Doubts []ChannelDoubt `json:"doubts"`
	// The id of the booking there.
	ExternalID string `json:"external_id"`
	// Absent once the message is applied or dismissed.
	GuestName string `json:"guest_name,omitempty"`
	// `msg_…`. A later revision has another.
	ID string `json:"id"`
	// The reasons for which it needs staff.
	Problems []ChannelProblem `json:"problems"`
	// The reservation with the part that could be applied.
	ReservationID string `json:"reservation_id,omitempty"`
	// Its revision.
	Revision int64 `json:"revision"`
	// A `pending` one is stored, and will be applied.
	Status ChannelMessageStatus `json:"status"`
}

// A way to resolve a message.
type ChannelMessageAction string

const (
	ChannelMessageActionDismiss      ChannelMessageAction = "dismiss"
	ChannelMessageActionKeepDesk     ChannelMessageAction = "keep_desk"
	ChannelMessageActionTakeChannel  ChannelMessageAction = "take_channel"
	ChannelMessageActionSameBooking  ChannelMessageAction = "same_booking"
	ChannelMessageActionOtherBooking ChannelMessageAction = "other_booking"
)

// One page of a list.
type ChannelMessagePage struct {
	// The items of this page.
	Items []ChannelMessage `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// A rate of exchange.
type ChannelMessageRate struct {
	// Any amount in the portal's currency, such as 100.00.
	ChannelPrice Money `json:"channel_price"`
	// Its value in the hotel's currency.
	HotelPrice Money `json:"hotel_price"`
}

// A choice among the answers that a message offers.
type ChannelMessageResolve struct {
	// `keep_desk` and `take_channel` decide all its clashes. `dismiss` leaves the rest of the message to be entered
	// by hand.
	Action ChannelMessageAction `json:"action"`
	// The import that `same_booking` or `other_booking` is about: a message can resemble several.
	ReservationID string `json:"reservation_id,omitempty"`
}

// The room type of a portal's room.
type ChannelMessageRoom struct {
	// That of the problem.
	RoomCode string `json:"room_code"`
	// The hotel's room type.
	RoomTypeID string `json:"room_type_id"`
}

// The progress of a message from a portal.
type ChannelMessageStatus string

const (
	ChannelMessageStatusNeedsStaff ChannelMessageStatus = "needs_staff"
	ChannelMessageStatusPending    ChannelMessageStatus = "pending"
	ChannelMessageStatusApplied    ChannelMessageStatus = "applied"
	ChannelMessageStatusDismissed  ChannelMessageStatus = "dismissed"
)

// The values that a mapping sends.
type ChannelPreview struct {
	// Only with a stored mapping, until the connection is first switched on. `compareChannelConnection` has them
	// read again.
	Bookings *ChannelPreviewBookings `json:"bookings,omitempty"`
	// The currency of the amounts.
	Currency string `json:"currency"`
	// The stored mapping, or else a suggestion.
	Mapping ChannelMapping `json:"mapping"`
	// The mapped rooms.
	RoomPreviews []ChannelPreviewRoom `json:"room_previews"`
}

// The outcome of importing the channel manager's current and future bookings.
type ChannelPreviewBookings struct {
	// Those that resemble an import with another number. They will wait in the inbox.
	DoubtfulCount int32 `json:"doubtful_count"`
	// Those that it has, for example from an import. They are updated.
	KnownCount int32 `json:"known_count"`
	// Those that the hotel does not have yet.
	NewCount int32 `json:"new_count"`
	// The first 200 pairs of those.
	Pairs []ChannelPreviewPair `json:"pairs"`
	// Whether the channel manager has further bookings, which were not read.
	Partial bool `json:"partial"`
}

// A night of a room at the channel manager.
type ChannelPreviewNight struct {
	// The rooms for sale.
	Available int32 `json:"available"`
	// Whether no stay can begin on this date.
	ClosedToArrival bool `json:"closed_to_arrival"`
	// Whether no stay can end on this date.
	ClosedToDeparture bool `json:"closed_to_departure"`
	// The date on which the night begins.
	Date string `json:"date"`
	// The most nights of a stay.
	MaxStay int32 `json:"max_stay"`
	// The fewest nights of a stay.
	MinStay int32 `json:"min_stay"`
	// The open rates.
	Rates []ChannelPreviewRate `json:"rates"`
}

// A way in which the channel manager's offers differ from the hotel's own.
type ChannelPreviewNote struct {
	// The rate at the channel manager.
	ExternalID string `json:"external_id,omitempty"`
	// Of the room: `other_currency` (no price is sent), `fewer_units`, `shared` (other rooms have its room type, and
	// the preview ignores their bookings), `stay_limits` (it has a stricter minimum or maximum stay of its own),
	// `sleeps_more`, `stay_through` (the length of stay is checked on each night), or a rule that ARI cannot
	// express. Of a rate: `not_on_sale`, `restricted` (closed where it is stricter than the room's other rates),
	// `highest_occupancy` (some parties pay more), or `linked` (the channel manager derives it).
	Kind string `json:"kind"`
}

// A portal's booking, and an import that may be the same.
type ChannelPreviewPair struct {
	// The portal.
	Channel string `json:"channel"`
	// The id of the booking there.
	ExternalID string `json:"external_id"`
	// The imported reservation.
	ReservationID string `json:"reservation_id"`
}

// The price of a rate for one night.
type ChannelPreviewRate struct {
	// In minor units.
	Amount int64 `json:"amount"`
	// The rate at the channel manager.
	ExternalID string `json:"external_id"`
}

// The calendar of a room at the channel manager.
type ChannelPreviewRoom struct {
	// One for each night.
	Calendar []ChannelPreviewNight `json:"calendar"`
	// The room at the channel manager.
	ExternalID string `json:"external_id"`
	// The ways in which its offers differ from the hotel's own.
	Notes []ChannelPreviewNote `json:"notes"`
}

// A reason for which a message needs staff.
type ChannelProblem struct {
	// The portal's side, unless the portal has cancelled it.
	ChannelStay *ClashingStay `json:"channel_stay,omitempty"`
	// The portal's text.
	ChannelText string `json:"channel_text,omitempty"`
	// For `currency`: the one that needs a rate of exchange.
	Currency string `json:"currency,omitempty"`
	// For a `clash` about a room: the desk's side, unless the desk has cancelled it.
	DeskStay *ClashingStay `json:"desk_stay,omitempty"`
	// For a `clash` about a text: which one. The reservation has the desk's.
	GuestField ChannelGuestField `json:"guest_field,omitempty"`
	// In a `clash`, the desk and the portal have changed the same thing. An `invalid` message can only be dismissed.
	// A `requested` booking holds its rooms and is no sale yet. For `not_understood`, see `doubts`.
	Kind ChannelProblemKind `json:"kind"`
	// For `resembles_import`: the imported reservation that may be this booking. `desk_stay` has its dates and
	// price.
	ReservationID string `json:"reservation_id,omitempty"`
	// For `unmapped_room`: the sender's name or id of the room type.
	RoomCode string `json:"room_code,omitempty"`
}

// The kind of a problem of a message.
type ChannelProblemKind string

const (
	ChannelProblemKindUnmappedRoom    ChannelProblemKind = "unmapped_room"
	ChannelProblemKindCurrency        ChannelProblemKind = "currency"
	ChannelProblemKindClash           ChannelProblemKind = "clash"
	ChannelProblemKindResemblesImport ChannelProblemKind = "resembles_import"
	ChannelProblemKindRequested       ChannelProblemKind = "requested"
	ChannelProblemKindNotUnderstood   ChannelProblemKind = "not_understood"
	ChannelProblemKindInvalid         ChannelProblemKind = "invalid"
)

// The rate plan of a rate at the channel manager. It is priced for that rate's number of guests, so a rate plan
// with prices by occupancy is mapped to several.
type ChannelRateMapping struct {
	// The rate at the channel manager.
	ExternalID string `json:"external_id"`
	// A rate plan of the room type.
	RatePlanID string `json:"rate_plan_id"`
}

// A value that the channel manager does not accept. It is written again after growing pauses, and in each
// comparison.
type ChannelRefusal string

const (
	ChannelRefusalFewerRooms   ChannelRefusal = "fewer_rooms"
	ChannelRefusalMoreRooms    ChannelRefusal = "more_rooms"
	ChannelRefusalRestrictions ChannelRefusal = "restrictions"
	ChannelRefusalOtherPrice   ChannelRefusal = "other_price"
	ChannelRefusalPriceKept    ChannelRefusal = "price_kept"
)

// A reservation as a portal has it.
type ChannelReservation struct {
	// The fee for all rooms that are cancelled or dropped so far, or for a no-show. Without it there is none, and
	// staff gets a task if the rate plan's policy has one.
	CancellationFee *Money `json:"cancellation_fee,omitempty"`
	// The amount that the portal collects, if it is not the total. It overrides `paid_at_channel`, and the guest
	// pays the rest.
	Collected *Money `json:"collected,omitempty"`
	// The portal's commission. It is credited to the portal's account.
	Commission *Money `json:"commission,omitempty"`
	// The guest. No mail is sent.
	Guest ChannelGuest `json:"guest"`
	// The tourist tax within the totals. It replaces the hotel's own.
	IncludedTouristTax *Money `json:"included_tourist_tax,omitempty"`
	// The amount that the guest has paid to the hotel at the channel manager, less refunds. By default 0, or as
	// before if there are no `stays`.
	Paid *Money `json:"paid,omitempty"`
	// Whether the portal has collected the total, or the fee of a cancellation. Otherwise the hotel collects it.
	PaidAtChannel *bool `json:"paid_at_channel,omitempty"`
	// The guest's requests. Card numbers are masked, and the first 1,000 characters are kept.
	Requests string `json:"requests,omitempty"`
	// Grows with each change at the portal. A revision that is not higher than the last one changes nothing.
	Revision int64 `json:"revision"`
	// Its status there. A `requested` one holds its rooms, and makes no reservation until it is confirmed.
	Status ChannelStatus `json:"status"`
	// One for each room. A cancellation may have none.
	Stays []ChannelStay `json:"stays"`
	// `in_total`: the totals contain it. `at_hotel`: the guest pays it there. `remitted_by_channel`: the portal pays
	// it to the authority, and the totals do not contain it. By default it is as in the hotel's own prices.
	TouristTax ChannelTouristTax `json:"tourist_tax,omitempty"`
	// Whether the hotel charges a virtual card of the portal, and not the guest. It overrides `paid_at_channel`.
	// Never send its number.
	VirtualCard *bool `json:"virtual_card,omitempty"`
	// The first day on which that card can be charged. By default, the day of arrival.
	VirtualCardFrom string `json:"virtual_card_from,omitempty"`
	// The amount on that card, if it is not the total.
	VirtualCardTotal *Money `json:"virtual_card_total,omitempty"`
}

// The room type of a room at the channel manager.
type ChannelRoomMapping struct {
	// The room at the channel manager.
	ExternalID string `json:"external_id"`
	// Each rate at most once. The room's other rates are closed.
	Rates []ChannelRateMapping `json:"rates"`
	// The room type.
	RoomTypeID string `json:"room_type_id"`
}

// The status of a reservation at its portal.
type ChannelStatus string

const (
	ChannelStatusRequested ChannelStatus = "requested"
	ChannelStatusConfirmed ChannelStatus = "confirmed"
	ChannelStatusCancelled ChannelStatus = "cancelled"
	ChannelStatusNoShow    ChannelStatus = "no_show"
)

// One room of a portal's reservation.
type ChannelStay struct {
	// The number of adults.
	Adults int32 `json:"adults"`
	// The date of the first night.
	CheckIn string `json:"check_in"`
	// The day after the last night, at most 360 nights after the first arrival.
	CheckOut string `json:"check_out"`
	// The age of each child.
	Children []int32 `json:"children,omitempty"`
	// Who sleeps there, if that is not the guest who has booked.
	GuestName string `json:"guest_name,omitempty"`
	// The price of each night, in the unit of `total.amount`. They share the total in this proportion, and by
	// default equally.
	NightAmounts []int64 `json:"night_amounts,omitempty"`
	// The rate plan, for the meals and the cancellation policy. If it is absent or unknown, the first of the room
	// type.
	RatePlanID string `json:"rate_plan_id,omitempty"`
	// The room type. If the hotel has none with this id, staff maps it.
	RoomTypeID string `json:"room_type_id"`
	// The price of all nights, with all taxes other than those that are paid at the hotel.
	Total Money `json:"total"`
}

// Who collects the tourist tax of a portal's reservation.
type ChannelTouristTax string

const (
	ChannelTouristTaxAsConfigured      ChannelTouristTax = "as_configured"
	ChannelTouristTaxInTotal           ChannelTouristTax = "in_total"
	ChannelTouristTaxAtHotel           ChannelTouristTax = "at_hotel"
	ChannelTouristTaxRemittedByChannel ChannelTouristTax = "remitted_by_channel"
)

// A standard chart of accounts of DATEV.
type ChartOfAccounts string

const (
	ChartOfAccountsSkr03 ChartOfAccounts = "skr03"
	ChartOfAccountsSkr04 ChartOfAccounts = "skr04"
)

// The cheapest offer of a hotel.
type CheapestOffer struct {
	// The end of free cancellation. Omitted if cancellation is not free.
	FreeCancellationUntil *time.Time `json:"free_cancellation_until,omitempty"`
	// The meals in the price. Omitted if the hotel does not state them.
	MealPlan MealPlan `json:"meal_plan,omitempty"`
	// The number of nights.
	NightCount int32 `json:"night_count"`
	// The price of all nights and rooms, without the taxes that are not included in the prices of nights.
	NightlyTotal Money `json:"nightly_total"`
	// If a combination of different rooms is cheapest: the rooms after the first, which the room type, the rate plan
	// and the meals above describe. Combinations are searched for up to 4 rooms and 10 guests. Omitted for equal
	// rooms.
	OtherRooms []OtherRoom `json:"other_rooms,omitempty"`
	// The id of the rate plan.
	RatePlanID string `json:"rate_plan_id"`
	// The name of the rate plan.
	RatePlanName string `json:"rate_plan_name"`
	// The id of the room type.
	RoomTypeID string `json:"room_type_id"`
	// The name of the room type.
	RoomTypeName string `json:"room_type_name"`
	// The number of rooms of this type that are available on every night.
	RoomsLeft int32 `json:"rooms_left"`
	// The taxes that guests pay at the hotel. They are not part of the total. Omitted if there are none.
	TaxesAtHotel []TaxAtHotel `json:"taxes_at_hotel,omitempty"`
}

// The price of a child for a night, in addition to the room.
type ChildAmount struct {
	// In minor units.
	Amount int64 `json:"amount"`
	// It is for children below this age who are too old for the previous one.
	BelowAge int32 `json:"below_age"`
}

// A city of 15,000 inhabitants or more, or a smaller town that a hotel names. City data: GeoNames (CC BY 4.0).
type City struct {
	// The country code (ISO 3166-1 alpha-2).
	Country string `json:"country"`
	// The English name of the country.
	CountryName string `json:"country_name"`
	// A name that selects this city and no other, such as `Paris, Texas, United States`.
	FullName string `json:"full_name"`
	// The number of hotels that can be booked in this city.
	HotelCount int32 `json:"hotel_count"`
	// The id: `cty_` and a number. For a city it is the GeoNames id.
	ID string `json:"id"`
	// The latitude of the centre, in degrees north. The centre of a town that only hotels name is the middle of its
	// hotels.
	Latitude float64 `json:"latitude"`
	// The longitude of the centre, in degrees east.
	Longitude float64 `json:"longitude"`
	// The name.
	Name string `json:"name"`
	// The number of inhabitants; 0 for a town that only hotels name.
	Population int32 `json:"population"`
	// The English name of the region, such as `Texas`. Omitted if it is not known.
	Region string `json:"region,omitempty"`
	// The time zone (IANA name).
	TimeZone string `json:"time_zone"`
}

// A city that matches a text.
type CityMatch struct {
	// The country code (ISO 3166-1 alpha-2).
	Country string `json:"country"`
	// The English name of the country.
	CountryName string `json:"country_name"`
	// A name that selects this city and no other, such as `Paris, Texas, United States`.
	FullName string `json:"full_name"`
	// The number of hotels that can be booked in this city.
	HotelCount int32 `json:"hotel_count"`
	// The id: `cty_` and a number. For a city it is the GeoNames id.
	ID string `json:"id"`
	// The latitude of the centre, in degrees north. The centre of a town that only hotels name is the middle of its
	// hotels.
	Latitude float64 `json:"latitude"`
	// The longitude of the centre, in degrees east.
	Longitude float64 `json:"longitude"`
	// How the city matches.
	MatchedBy CityMatchKind `json:"matched_by"`
	// The name that matched, as it is written in its language, such as `Monaco di Baviera`.
	MatchedName string `json:"matched_name"`
	// The name.
	Name string `json:"name"`
	// The number of inhabitants; 0 for a town that only hotels name.
	Population int32 `json:"population"`
	// The English name of the region, such as `Texas`. Omitted if it is not known.
	Region string `json:"region,omitempty"`
	// The time zone (IANA name).
	TimeZone string `json:"time_zone"`
}

// How a city matches a text.
type CityMatchKind string

const (
	CityMatchKindName     CityMatchKind = "name"
	CityMatchKindPrefix   CityMatchKind = "prefix"
	CityMatchKindWord     CityMatchKind = "word"
	CityMatchKindCode     CityMatchKind = "code"
	CityMatchKindArea     CityMatchKind = "area"
	CityMatchKindSpelling CityMatchKind = "spelling"
)

// One page of a list.
type CityMatchPage struct {
	// The items of this page.
	Items []CityMatch `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// A room as one side of a clash has it.
type ClashingStay struct {
	// The date of the first night.
	CheckIn string `json:"check_in"`
	// The day after the last night.
	CheckOut string `json:"check_out"`
	// The number of people, with the children.
	Guests int32 `json:"guests"`
	// The room type.
	RoomTypeID string `json:"room_type_id"`
	// The price of all nights.
	Total Money `json:"total"`
}

// A day whose entries never change.
type ClosedDay struct {
	// The business day.
	Date string `json:"date"`
	// The number of its entries.
	EntryCount int64 `json:"entry_count"`
	// SHA-256 of its entries, its statistics and the hash of the day before, in hexadecimal.
	Hash string `json:"hash"`
}

// Consecutive nights on which a portal's calendar feed has closed a room.
type Closure struct {
	// The name of the portal.
	Channel string `json:"channel"`
	// The feed.
	FeedID string `json:"feed_id"`
	// The first night.
	From string `json:"from"`
	// The room.
	RoomID string `json:"room_id"`
	// The last night, included.
	To string `json:"to"`
}

// One page of a list.
type ClosurePage struct {
	// The items of this page.
	Items []Closure `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// The nights of a closure that are one booking.
type ClosureReservationCreate struct {
	// The number of adults.
	Adults *int32 `json:"adults,omitempty"`
	// The price of all nights, in minor units.
	Amount *int64 `json:"amount,omitempty"`
	// The first night.
	From string `json:"from"`
	// The last night, included.
	To string `json:"to"`
}

// The state of the whole cluster.
type Cluster struct {
	// The node that answers
	AnsweredBy string `json:"answered_by"`
	// The details of these problems, and further notes for an operator, one sentence each
	Attention []string `json:"attention"`
	// The state of scheduled backups; absent if they are turned off, and until a node has reported it
	Backup *BackupStatus `json:"backup,omitempty"`
	// The status of automatic balancing; absent on a single node, and while the directory does not answer
	Balancing *ClusterBalancing `json:"balancing,omitempty"`
	// Whether `auberge serve --nodes` runs the nodes, so that their processes can be killed and started to try out
	// failures
	CanKillNodes bool `json:"can_kill_nodes"`
	// 1, incremented by each restore
	Epoch int64 `json:"epoch"`
	// Groups, sorted by name
	Groups []ClusterGroup `json:"groups"`
	// Active moves, oldest first
	Moves []ReplicaMove `json:"moves"`
	// Its name
	Name string `json:"name"`
	// Nodes, sorted by name
	Nodes []ClusterNode `json:"nodes"`
	// The impact of the outage, the parts that still work, and the nodes to start, while groups have no majority;
	// absent otherwise
	Outage *ClusterOutage `json:"outage,omitempty"`
	// The services that are placed on chosen nodes, by name; empty while the directory does not answer
	Placements []ServicePlacement `json:"placements"`
	// Faults that the administrators are told about; empty when there are none
	Problems []ClusterProblem `json:"problems"`
	// Version of the program on the node that answers
	ProgramVersion string `json:"program_version"`
	// Overall state
	State ClusterState `json:"state"`
}

// The status of automatic balancing.
type ClusterBalancing struct {
	// The reason for a pause
	Detail string `json:"detail,omitempty"`
	// Groups that an operator has moved. Those moves are kept until `unpinGroup`
	Pinned []string `json:"pinned"`
	// Whether it makes moves
	State BalancingState `json:"state"`
}

// A request to turn automatic balancing on or off.
type ClusterBalancingUpdate struct {
	// Whether the cluster balances itself
	Enabled bool `json:"enabled"`
}

// The result of a check
type ClusterCheck struct {
	// Number of groups that were checked
	CheckedGroupCount int32 `json:"checked_group_count"`
	// The group that is being checked
	Checking string `json:"checking,omitempty"`
	// Number of all groups
	GroupCount int32 `json:"group_count"`
	// Present while the check is in progress: repeat the request with this `id`
	NextID string `json:"next_id,omitempty"`
	// Skipped checks, with the reason, one line each
	NotChecked []string `json:"not_checked"`
	// Number of replicas that were compared
	ReplicaCount int32 `json:"replica_count"`
	// Number of rows that were read on a replica of each group
	Rows int64 `json:"rows"`
	// Duration of the check in seconds
	Seconds float64 `json:"seconds"`
	// Violated invariants, damaged replicas, and differences between replicas, one line each
	Violations []string `json:"violations"`
}

// A group.
type ClusterGroup struct {
	// Calls in progress
	Busy int64 `json:"busy"`
	// Size of its state on the leader, in bytes
	Bytes int64 `json:"bytes"`
	// Calls answered per second
	CallsPerSecond float64 `json:"calls_per_second"`
	// Whether its emails and payments are held back since a restore, until they are released
	EffectsHeld bool `json:"effects_held"`
	// `reservations/0`
	Group string `json:"group"`
	// The result of its last check; absent before the first one
	LastCheck *GroupCheck `json:"last_check,omitempty"`
	// The leader's node; absent without a leader
	Leader string `json:"leader,omitempty"`
	// Pending events and effects
	Outbox int64 `json:"outbox"`
	// Events and effects that failed permanently and need an operator
	Parked []ParkedRow `json:"parked"`
	// Why a replica was quarantined, if one was
	Quarantined string `json:"quarantined,omitempty"`
	// Its replicas
	Replicas []Replica `json:"replicas"`
	// Number of replicas that it should have
	ReplicasWanted int32 `json:"replicas_wanted"`
	// `reservations`
	Service string `json:"service"`
	// Shard number
	Shard int32 `json:"shard"`
	// The state of a group.
	State GroupState `json:"state"`
	// The latest Raft term
	Term int64 `json:"term"`
	// Number of voters
	Voters int32 `json:"voters"`
	// Number of voters that can be reached
	VotersUp int32 `json:"voters_up"`
}

// One page of a list.
type ClusterGroupPage struct {
	// The items of this page.
	Items []ClusterGroup `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// The last hours of all nodes.
type ClusterHistory struct {
	// Nodes, sorted by name
	Nodes []NodeHistory `json:"nodes"`
	// Seconds that one sample is for
	StepSeconds int32 `json:"step_seconds"`
}

// A node.
type ClusterNode struct {
	// Address of its HTTP server
	Address string `json:"address"`
	// Size of its replicas in bytes
	Bytes int64 `json:"bytes"`
	// Calls answered per second by its groups
	CallsPerSecond float64 `json:"calls_per_second"`
	// Free disk space in bytes
	DiskFreeBytes *int64 `json:"disk_free_bytes,omitempty"`
	// Labels for placement rules
	Labels []string `json:"labels"`
	// Number of groups that it leads
	LeaderCount int32 `json:"leader_count"`
	// Address for other nodes
	LinkAddress string `json:"link_address,omitempty"`
	// Its name
	Name string `json:"name"`
	// Version of the program
	ProgramVersion string `json:"program_version"`
	// The smallest quorum margin of its groups without it: `quorum 2/3`, or that it has no voter
	Quorum string `json:"quorum"`
	// Number of replicas
	ReplicaCount int32 `json:"replica_count"`
	// Restarts of its replicas after failures
	Restarts int64 `json:"restarts"`
	// Whether it can be stopped without any group losing its quorum
	SafeToStop bool `json:"safe_to_stop"`
	// When its state last changed
	Since *time.Time `json:"since,omitempty"`
	// The state of a node, as operators see it.
	State NodeState `json:"state"`
	// Nodes that are up, and that it reaches only through another node
	Unconnected []string `json:"unconnected"`
	// Why it cannot be stopped safely, if so
	UnsafeBecause string `json:"unsafe_because,omitempty"`
	// Its zone
	Zone string `json:"zone"`
}

// One page of a list.
type ClusterNodePage struct {
	// The items of this page.
	Items []ClusterNode `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// Groups have lost their majority.
type ClusterOutage struct {
	// Nodes of which a single one is enough: once it is started, every group has a majority. Empty if more than one
	// is needed
	AnyOf []string `json:"any_of"`
	// The groups without a majority, in the order in which they would be recovered
	Groups []LostGroup `json:"groups"`
	// Nodes that cannot be reached and have voters of these groups. Nothing is lost if they are started again. Empty
	// if the groups have quarantined replicas instead
	MissingNodes []string `json:"missing_nodes"`
	// Services that do not work, or work for some keys only
	NotWorking []string `json:"not_working"`
	// Services that work
	Working []string `json:"working"`
}

// A fault that somebody has to look into.
type ClusterProblem struct {
	// The cause and the remedy, for an operator
	Detail string `json:"detail"`
	// The subject
	Kind ClusterProblemKind `json:"kind"`
}

// The subject of a problem.
type ClusterProblemKind string

const (
	ClusterProblemKindDamage      ClusterProblemKind = "damage"
	ClusterProblemKindOutage      ClusterProblemKind = "outage"
	ClusterProblemKindGoneBack    ClusterProblemKind = "gone_back"
	ClusterProblemKindUnverified  ClusterProblemKind = "unverified"
	ClusterProblemKindHeld        ClusterProblemKind = "held"
	ClusterProblemKindInstance    ClusterProblemKind = "instance"
	ClusterProblemKindClock       ClusterProblemKind = "clock"
	ClusterProblemKindDisk        ClusterProblemKind = "disk"
	ClusterProblemKindBackup      ClusterProblemKind = "backup"
	ClusterProblemKindBank        ClusterProblemKind = "bank"
	ClusterProblemKindMail        ClusterProblemKind = "mail"
	ClusterProblemKindCertificate ClusterProblemKind = "certificate"
	ClusterProblemKindAddress     ClusterProblemKind = "address"
	ClusterProblemKindPortal      ClusterProblemKind = "portal"
	ClusterProblemKindRecords     ClusterProblemKind = "records"
	ClusterProblemKindParked      ClusterProblemKind = "parked"
	ClusterProblemKindNode        ClusterProblemKind = "node"
	ClusterProblemKindUpgrade     ClusterProblemKind = "upgrade"
	ClusterProblemKindPlacement   ClusterProblemKind = "placement"
)

// The result of a rebalance, or of a dry run.
type ClusterRebalanceResult struct {
	// Whether this is a dry run: nothing was started
	DryRun bool `json:"dry_run"`
	// The moves that were created
	Moves []ReplicaMove `json:"moves"`
	// The load of each node that is up and not drained, sorted by name
	Nodes []PlannedNodeLoad `json:"nodes"`
	// Planned moves, in the order in which they start; empty if the cluster is balanced
	Plan []PlannedMove `json:"plan"`
}

// The settings of the cluster.
type ClusterSettings struct {
	// The replicas of a node that is down for this long are replaced on other nodes, in seconds
	ReplaceAfterSeconds int32 `json:"replace_after_seconds"`
	// The services, by name
	Services []ServiceSettings `json:"services"`
}

// The result of changing the settings, or of a dry run.
type ClusterSettingsChange struct {
	// Groups that are left without a spare replica. If there are any, the operation needs `force`
	AtRisk []GroupAtRisk `json:"at_risk"`
	// The settings that change; empty if all have the requested values already
	Changes []SettingChange `json:"changes"`
	// Whether this is a dry run: nothing was changed
	DryRun bool `json:"dry_run"`
	// The moves that follow and can start at once; the rest follows when these are done
	Plan []PlannedMove `json:"plan"`
	// Replicas that violate a placement rule and remain where they are, because no other node may take them
	ViolatesPlacement []PlacementViolation `json:"violates_placement"`
}

// A request to change the settings. Omitted fields are unchanged.
type ClusterSettingsUpdate struct {
	// Whether groups may lose their last spare replica, if they get fewer replicas
	Force *bool `json:"force,omitempty"`
	// The replicas of a node that is down for this long are replaced on other nodes, in seconds
	ReplaceAfterSeconds *int32 `json:"replace_after_seconds,omitempty"`
	// Services, by name
	Services *[]ServiceSettingsUpdate `json:"services,omitempty"`
}

// The state of a cluster.
type ClusterState string

const (
	ClusterStateHealthy     ClusterState = "healthy"
	ClusterStateDegraded    ClusterState = "degraded"
	ClusterStateUnavailable ClusterState = "unavailable"
)

// A token for reading the cluster and for recovering groups.
type ClusterToken struct {
	// The value for `Authorization: Bearer …`
	AccessToken string `json:"access_token"`
	// Seconds until the token expires
	ExpiresIn int32 `json:"expires_in"`
	// Scopes of the token, separated by spaces
	Scope string `json:"scope"`
	// `Bearer`
	TokenType string `json:"token_type"`
}

// The credentials of a client that may read or manage the cluster.
type ClusterTokenCreate struct {
	// The client's id
	ClientID string `json:"client_id"`
	// The client's secret
	ClientSecret string `json:"client_secret"`
}

// The rules that the cluster runs, and the upgrade in progress.
type ClusterUpgrade struct {
	// The last completed upgrade, as the node that answers has recorded it
	Last *LastUpgrade `json:"last,omitempty"`
	// The program of each node, sorted by name
	Nodes []NodeProgram `json:"nodes"`
	// The nodes that still have to restart with the new program
	NodesToRestart []string `json:"nodes_to_restart"`
	// Why the new rules are not activated yet: one line for each group
	Obstacles []string `json:"obstacles"`
	// The release that the upgrade in progress leads to
	Release string `json:"release,omitempty"`
	// The active rules of each service, sorted by name
	Services []ActiveRules `json:"services"`
	// Whether this is a single machine, which is upgraded by restarting it with the new program
	SingleNode bool `json:"single_node"`
	// The state of an upgrade.
	State ClusterUpgradeState `json:"state"`
}

// The program to upgrade to. `auberge upgrade` sends its own release and rules.
type ClusterUpgradeBegin struct {
	// The backup that was made for this upgrade, to be shown as the way back
	BackupID string `json:"backup_id,omitempty"`
	// Its release
	Release string `json:"release"`
	// Its rules. Services that are not listed keep theirs
	Services []ServiceRules `json:"services"`
}

// The result of beginning an upgrade, or of a dry run.
type ClusterUpgradePlan struct {
	// The backup that was made for this upgrade
	BackupID string `json:"backup_id,omitempty"`
	// Whether this is a dry run: nothing was changed
	DryRun bool `json:"dry_run"`
	// The nodes that have to restart with the new program during the pause
	NodesToRestart []string `json:"nodes_to_restart"`
	// Whether groups were behind the barriers of this upgrade already
	Repeated bool `json:"repeated"`
	// The services whose rules change, and which pause. If there are none, restart the nodes one at a time
	Services []ActiveRules `json:"services"`
}

// The state of an upgrade.
type ClusterUpgradeState string

const (
	ClusterUpgradeStateNone               ClusterUpgradeState = "none"
	ClusterUpgradeStateSettingBarriers    ClusterUpgradeState = "setting_barriers"
	ClusterUpgradeStateWaitingForRestarts ClusterUpgradeState = "waiting_for_restarts"
	ClusterUpgradeStateMigrating          ClusterUpgradeState = "migrating"
	ClusterUpgradeStateFailed             ClusterUpgradeState = "failed"
)

// The progress of removing erased data from the disks
type ClusterVacuum struct {
	// Nodes that are at work. Repeat the request until there are none
	Pending []string `json:"pending"`
	// Nodes and replicas that cannot do it now, with the reason, one line each. They catch up by themselves
	Postponed []string `json:"postponed"`
	// Folders with damaged files that may still have the data, each with its node. Delete them yourself
	SetAside []string `json:"set_aside"`
}

// A firm, travel agent or tour operator that a hotel has rates for, bills, or pays commission.
type Company struct {
	// Whether it can get new reservations.
	Active bool `json:"active"`
	// Street and number.
	Address string `json:"address"`
	// Its order number or cost centre, which its invoices state.
	BuyerReference string `json:"buyer_reference,omitempty"`
	// The city, town or village.
	City string `json:"city"`
	// Its commission on room nights that were stayed, without taxes. A reservation keeps the rate that it was booked
	// with.
	CommissionPercent float64 `json:"commission_percent"`
	// ISO 3166-1 alpha-2.
	Country string `json:"country"`
	// Its account in DATEV batches. Absent: it keeps its number, and a new company gets the first free one from
	// 10001.
	DebtorNumber *int32 `json:"debtor_number,omitempty"`
	// The address of its accounts department. Its invoices and credit notes are mailed to it.
	Email string `json:"email,omitempty"`
	// The hotel.
	HotelID string `json:"hotel_id"`
	// `com_…`
	ID string `json:"id"`
	// The kind of its business.
	Kind CompanyKind `json:"kind"`
	// The language of its invoices (such as `de` or `pt-PT`); by default the hotel's.
	Language string `json:"language,omitempty"`
	// The name on its invoices.
	Name string `json:"name"`
	// The days from an invoice until it is due.
	PaymentDays int32 `json:"payment_days"`
	// The charges of new reservations that go to its account; by default `room`.
	Pays CompanyPays `json:"pays"`
	// Absent in places that have none.
	Postcode string `json:"postcode,omitempty"`
	// The code with which guests book its rate plans. No promotion and no other company of the hotel has it.
	PromoCode string `json:"promo_code,omitempty"`
	// Whether bookings by its code are billed as `pays` states. Then whoever knows the code can charge its account.
	PromoCodeBillsAccount bool `json:"promo_code_bills_account"`
	// The private rate plans that it can book, besides the public ones.
	RatePlanIds []string `json:"rate_plan_ids"`
	// When its details were last changed.
	UpdatedAt time.Time `json:"updated_at"`
	// The VAT id with its country prefix, or another tax number.
	VatID string `json:"vat_id,omitempty"`
}

// The present state of a company's account.
type CompanyAccount struct {
	// Its open items by age.
	Ages OpenAmounts `json:"ages"`
	// The local date today.
	Date string `json:"date"`
	// The invoices that are not paid and the payments with credit, the oldest first; at most 5,000.
	OpenItems []CompanyEntry `json:"open_items"`
	// The reservations with charges that are on no invoice; the earliest 1,000.
	UninvoicedReservations []UninvoicedReservation `json:"uninvoiced_reservations"`
	// The sum of all charges that are on no invoice, also of nights to come.
	UninvoicedTotal Balance `json:"uninvoiced_total"`
	// The reservations with a collected amount or commission that no settlement has; the 1,000 that end first.
	UnsettledReservations []CompanyReservationItem `json:"unsettled_reservations"`
	// The collected amounts less the commission of all such reservations, also of stays to come.
	UnsettledTotal Balance `json:"unsettled_total"`
}

// The part of a payment or a write-off that settles another entry.
type CompanyAllocation struct {
	// The part, in minor units of the entry's currency.
	Amount int64 `json:"amount"`
	// The other entry.
	EntryNumber int64 `json:"entry_number"`
	// The invoice; absent if neither entry is one.
	InvoiceID string `json:"invoice_id,omitempty"`
}

// The room nights of a period that a company's guests have stayed.
type CompanyCommission struct {
	// The sum of the commission of all reservations.
	Commission Balance `json:"commission"`
	// The first night.
	From string `json:"from"`
	// By check-out.
	Reservations []ReservationCommission `json:"reservations"`
	// The number of room nights.
	RoomNightCount int64 `json:"room_night_count"`
	// Their price without meals and taxes, and after discounts.
	RoomRevenue Balance `json:"room_revenue"`
	// The last night, included.
	To string `json:"to"`
}

// A firm, travel agent or tour operator that a hotel has rates for, bills, or pays commission.
type CompanyCreate struct {
	// Whether it can get new reservations.
	Active *bool `json:"active,omitempty"`
	// Street and number.
	Address string `json:"address"`
	// Its order number or cost centre, which its invoices state.
	BuyerReference string `json:"buyer_reference,omitempty"`
	// The city, town or village.
	City string `json:"city"`
	// Its commission on room nights that were stayed, without taxes. A reservation keeps the rate that it was booked
	// with.
	CommissionPercent *float64 `json:"commission_percent,omitempty"`
	// ISO 3166-1 alpha-2.
	Country string `json:"country"`
	// Its account in DATEV batches. Absent: it keeps its number, and a new company gets the first free one from
	// 10001.
	DebtorNumber *int32 `json:"debtor_number,omitempty"`
	// The address of its accounts department. Its invoices and credit notes are mailed to it.
	Email string `json:"email,omitempty"`
	// The kind of its business.
	Kind CompanyKind `json:"kind,omitempty"`
	// The language of its invoices (such as `de` or `pt-PT`); by default the hotel's.
	Language string `json:"language,omitempty"`
	// The name on its invoices.
	Name string `json:"name"`
	// The days from an invoice until it is due.
	PaymentDays *int32 `json:"payment_days,omitempty"`
	// The charges of new reservations that go to its account; by default `room`.
	Pays CompanyPays `json:"pays,omitempty"`
	// Absent in places that have none.
	Postcode string `json:"postcode,omitempty"`
	// The code with which guests book its rate plans. No promotion and no other company of the hotel has it.
	PromoCode string `json:"promo_code,omitempty"`
	// Whether bookings by its code are billed as `pays` states. Then whoever knows the code can charge its account.
	PromoCodeBillsAccount *bool `json:"promo_code_bills_account,omitempty"`
	// The private rate plans that it can book, besides the public ones.
	RatePlanIds []string `json:"rate_plan_ids,omitempty"`
	// The VAT id with its country prefix, or another tax number.
	VatID string `json:"vat_id,omitempty"`
}

// An entry of a company's account.
type CompanyEntry struct {
	// The entries that it settles, or that settle it.
	Allocations []CompanyAllocation `json:"allocations"`
	// In minor units; positive if it raises the company's debt.
	Amount int64 `json:"amount"`
	// The user or client that posted it.
	By string `json:"by"`
	// The entry that has cancelled this one.
	CancelledByEntryNumber *int64 `json:"cancelled_by_entry_number,omitempty"`
	// The entry that this one cancels.
	CancelsEntryNumber *int64 `json:"cancels_entry_number,omitempty"`
	// The currency code (ISO 4217), such as `EUR`.
	Currency string `json:"currency"`
	// The local date of its posting.
	Date string `json:"date"`
	// The date by which an invoice is to be paid.
	DueOn string `json:"due_on,omitempty"`
	// Counts the entries of the account, from 1.
	EntryNumber int64 `json:"entry_number"`
	// The invoice or the credit note.
	InvoiceID string `json:"invoice_id,omitempty"`
	// The number of that document.
	InvoiceNumber string `json:"invoice_number,omitempty"`
	// The kind of the entry.
	Kind CompanyEntryKind `json:"kind"`
	// The part that is not settled: positive for an invoice, and negative for the credit of a payment.
	Open Balance `json:"open"`
	// How a payment was made.
	PaymentMethod string `json:"payment_method,omitempty"`
	// Why it was written off or reversed.
	Reason string `json:"reason,omitempty"`
	// The text of a transfer.
	Reference string `json:"reference,omitempty"`
	// The reservations of a settlement.
	Reservations []CompanyReservationItem `json:"reservations,omitempty"`
	// The day on which the money moved, if one was entered.
	ValueDate string `json:"value_date,omitempty"`
	// The expense of a write-off.
	WriteOffKind WriteOffKind `json:"write_off_kind,omitempty"`
}

// The kind of an entry. A `refund` pays out credit. A `credit_note` cancels an invoice, a `reversal` a payment,
// a `refund_reversal` a refund, a `write_off_reversal` a write-off, and a `settlement_reversal` a settlement.
type CompanyEntryKind string

const (
	CompanyEntryKindInvoice            CompanyEntryKind = "invoice"
	CompanyEntryKindCreditNote         CompanyEntryKind = "credit_note"
	CompanyEntryKindPayment            CompanyEntryKind = "payment"
	CompanyEntryKindReversal           CompanyEntryKind = "reversal"
	CompanyEntryKindRefund             CompanyEntryKind = "refund"
	CompanyEntryKindRefundReversal     CompanyEntryKind = "refund_reversal"
	CompanyEntryKindWriteOff           CompanyEntryKind = "write_off"
	CompanyEntryKindWriteOffReversal   CompanyEntryKind = "write_off_reversal"
	CompanyEntryKindSettlement         CompanyEntryKind = "settlement"
	CompanyEntryKindSettlementReversal CompanyEntryKind = "settlement_reversal"
)

// Why an entry is reversed.
type CompanyEntryReverse struct {
	// An erasure keeps it, so it must not name a guest.
	Reason string `json:"reason"`
}

// The object after the event.
type CompanyEventData struct {
	// A company, without its details.
	Object EventCompany `json:"object"`
}

// The charges to invoice.
type CompanyInvoiceCreate struct {
	// Only the charges of this reservation.
	ReservationID string `json:"reservation_id,omitempty"`
	// The last date of the charges. A night has the date on which it begins, and can be invoiced in advance.
	Until string `json:"until"`
}

// The kind of a company. It is a label: all kinds have the same terms. A `portal` is made with its first
// booking.
type CompanyKind string

const (
	CompanyKindCompany      CompanyKind = "company"
	CompanyKindAgent        CompanyKind = "agent"
	CompanyKindTourOperator CompanyKind = "tour_operator"
	CompanyKindPortal       CompanyKind = "portal"
)

// One page of a list.
type CompanyPage struct {
	// The items of this page.
	Items []Company `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// The invoices to settle.
type CompanyPaymentAllocate struct {
	// In this order; by default all that are open, the oldest first.
	InvoiceIds []string `json:"invoice_ids,omitempty"`
}

// Money that a company has paid.
type CompanyPaymentCreate struct {
	// In minor units of the hotel's currency.
	Amount int64 `json:"amount"`
	// The open or written-off invoices that it settles, in this order; by default all that are open, the oldest
	// first.
	InvoiceIds []string `json:"invoice_ids,omitempty"`
	// `bank_transfer`, `cash`, `card_terminal`, or the id of one of the hotel's `payment_methods`.
	PaymentMethod string `json:"payment_method,omitempty"`
	// The text of the transfer.
	Reference string `json:"reference,omitempty"`
	// The day on which the money moved, today at the latest. The entry is posted today all the same.
	ValueDate string `json:"value_date,omitempty"`
}

// The object after the event.
type CompanyPaymentEventData struct {
	// A company's payment, refund or write-off, or the reversal of one.
	Object EventCompanyPayment `json:"object"`
}

// A portal's payout, a payment net of commission, or commission that the hotel has paid.
type CompanyPayoutCreate struct {
	// In minor units of the hotel's currency.
	Amount int64 `json:"amount"`
	// The hotel has paid it to the company. That also needs `refunds:write`, and people need a recent sign-in.
	PayOut *bool `json:"pay_out,omitempty"`
	// `bank_transfer`, `cash`, `card_terminal`, or the id of one of the hotel's `payment_methods`.
	PaymentMethod string `json:"payment_method,omitempty"`
	// The text of the transfer.
	Reference string `json:"reference,omitempty"`
	// The day on which the money moved, today at the latest. The entry is posted today all the same.
	ValueDate string `json:"value_date,omitempty"`
}

// The charges that a company pays: `all`; the `room` with its fees, its compulsory charges and the taxes in its
// price; or `nothing`.
type CompanyPays string

const (
	CompanyPaysAll     CompanyPays = "all"
	CompanyPaysRoom    CompanyPays = "room"
	CompanyPaysNothing CompanyPays = "nothing"
)

// The open items of one company.
type CompanyReceivables struct {
	// Its open items by age.
	Ages OpenAmounts `json:"ages"`
	// The company.
	CompanyID string `json:"company_id"`
	// Its name.
	Name string `json:"name"`
}

// Credit that the hotel has paid back to a company.
type CompanyRefundCreate struct {
	// In minor units of the hotel's currency.
	Amount int64 `json:"amount"`
	// `bank_transfer`, `cash`, `card_terminal`, or the id of one of the hotel's `payment_methods`.
	PaymentMethod string `json:"payment_method,omitempty"`
	// The text of the transfer.
	Reference string `json:"reference,omitempty"`
	// The day on which the money moved, today at the latest. The entry is posted today all the same.
	ValueDate string `json:"value_date,omitempty"`
}

// The amounts between the hotel and a portal or an agent for one reservation.
type CompanyReservationItem struct {
	// The amount that the portal collects. It is negative if that has fallen since a settlement.
	Collected Balance `json:"collected"`
	// The commission that the hotel owes.
	Commission Balance `json:"commission"`
	// The reservation.
	ReservationID string `json:"reservation_id"`
}

// The reservations to settle with a portal or an agent.
type CompanySettlementCreate struct {
	// The money that has moved for them, if any.
	Payout *CompanyPayoutCreate `json:"payout,omitempty"`
	// Some of the account's `unsettled_reservations`.
	ReservationIds []string `json:"reservation_ids"`
}

// The entries of an account in a period.
type CompanyStatement struct {
	// In the order of their posting.
	AccountEntries []CompanyEntry `json:"account_entries"`
	// The company's debt at the end of the period.
	ClosingBalance Balance `json:"closing_balance"`
	// The first date.
	From string `json:"from"`
	// The company's debt before the period.
	OpeningBalance Balance `json:"opening_balance"`
	// The last date, included.
	To string `json:"to"`
}

// Changes. Absent members are unchanged.
type CompanyUpdate struct {
	// Whether it can get new reservations.
	Active *bool `json:"active,omitempty"`
	// Street and number.
	Address *string `json:"address,omitempty"`
	// Its order number or cost centre, which its invoices state.
	BuyerReference *Nullable[string] `json:"buyer_reference,omitempty"`
	// The city, town or village.
	City *string `json:"city,omitempty"`
	// Its commission on room nights that were stayed, without taxes. A reservation keeps the rate that it was booked
	// with.
	CommissionPercent *float64 `json:"commission_percent,omitempty"`
	// ISO 3166-1 alpha-2.
	Country *string `json:"country,omitempty"`
	// Its account in DATEV batches. Absent: it keeps its number, and a new company gets the first free one from
	// 10001.
	DebtorNumber *Nullable[int32] `json:"debtor_number,omitempty"`
	// The address of its accounts department. Its invoices and credit notes are mailed to it.
	Email *Nullable[string] `json:"email,omitempty"`
	// The kind of its business.
	Kind *CompanyKind `json:"kind,omitempty"`
	// The language of its invoices (such as `de` or `pt-PT`); by default the hotel's.
	Language *Nullable[string] `json:"language,omitempty"`
	// The name on its invoices.
	Name *string `json:"name,omitempty"`
	// The days from an invoice until it is due.
	PaymentDays *int32 `json:"payment_days,omitempty"`
	// The charges of new reservations that go to its account; by default `room`.
	Pays *CompanyPays `json:"pays,omitempty"`
	// Absent in places that have none.
	Postcode *Nullable[string] `json:"postcode,omitempty"`
	// The code with which guests book its rate plans. No promotion and no other company of the hotel has it.
	PromoCode *Nullable[string] `json:"promo_code,omitempty"`
	// Whether bookings by its code are billed as `pays` states. Then whoever knows the code can charge its account.
	PromoCodeBillsAccount *bool `json:"promo_code_bills_account,omitempty"`
	// The private rate plans that it can book, besides the public ones.
	RatePlanIds *[]string `json:"rate_plan_ids,omitempty"`
	// The VAT id with its country prefix, or another tax number.
	VatID *Nullable[string] `json:"vat_id,omitempty"`
}

// An amount that the hotel gives up.
type CompanyWriteOffCreate struct {
	// At most its open amount, in minor units of the hotel's currency.
	Amount int64 `json:"amount"`
	// One of the account's `open_items`: an invoice, or a payment with credit.
	EntryNumber int64 `json:"entry_number"`
	// The expense. Credit can only be written off as `rounding`.
	Kind WriteOffKind `json:"kind"`
	// An erasure keeps it, so it must not name a guest.
	Reason string `json:"reason,omitempty"`
}

// An article that guests have taken.
type ConsumedArticle struct {
	// The article.
	ExtraID string `json:"extra_id"`
	// How many of it.
	Quantity *int32 `json:"quantity,omitempty"`
}

// The name of a guest, and the ways to reach them.
type ContactDetails struct {
	// Street and number.
	Address string `json:"address,omitempty"`
	// The city, town or village.
	City string `json:"city,omitempty"`
	// The country of residence (ISO 3166-1 alpha-2).
	Country string `json:"country,omitempty"`
	// The email address. Reservations with it and this name get this guest.
	Email string `json:"email,omitempty"`
	// The guest's language (such as `de` or `pt-PT`).
	Language string `json:"language,omitempty"`
	// The full name.
	Name string `json:"name"`
	// The phone number.
	Phone string `json:"phone,omitempty"`
	// The postcode.
	Postcode string `json:"postcode,omitempty"`
}

// The reason for a correction.
type CorrectionReason struct {
	// Only staff reads it, and it is erased with the guest.
	Reason string `json:"reason,omitempty"`
}

// Credit that moves to another reservation.
type CreditMove struct {
	// In minor units of the payment's currency. By default the payer's credit, as far as the payment reaches.
	Amount *int64 `json:"amount,omitempty"`
	// The reservation that gets it: another one of the hotel, in the same currency, that has been confirmed.
	ReservationID string `json:"reservation_id"`
}

// The meaning of `01/02/2027`.
type DateOrder string

const (
	DateOrderDmy DateOrder = "dmy"
	DateOrderMdy DateOrder = "mdy"
)

// The sign before the decimals, which decides the meaning of `1,200`.
type DecimalMark string

const (
	DecimalMarkPoint DecimalMark = "point"
	DecimalMarkComma DecimalMark = "comma"
)

// Another due date of a deposit.
type DepositExtend struct {
	// The last day to pay it, from today to the check-in date.
	DepositDueOn string `json:"deposit_due_on"`
}

// The difference of a rate plan's prices from those of another one. It has exactly one of `percent`, `amount`
// and `amount_per_person`.
type Derivation struct {
	// Signed minor units for each room and night.
	Amount *int64 `json:"amount,omitempty"`
	// Signed minor units for each night and each guest aged 2 and over.
	AmountPerPerson *int64 `json:"amount_per_person,omitempty"`
	// `-10` for 10 % less.
	Percent *float64 `json:"percent,omitempty"`
	// The name of a rate plan of the same room type, or its reference. It may be off sale.
	RatePlanName string `json:"rate_plan_name"`
}

// Changes. Absent members are unchanged.
type DerivationUpdate struct {
	// Signed minor units for each room and night.
	Amount *Nullable[int64] `json:"amount,omitempty"`
	// Signed minor units for each night and each guest aged 2 and over.
	AmountPerPerson *Nullable[int64] `json:"amount_per_person,omitempty"`
	// `-10` for 10 % less.
	Percent *Nullable[float64] `json:"percent,omitempty"`
	// The name of a rate plan of the same room type, or its reference. It may be off sale.
	RatePlanName *string `json:"rate_plan_name,omitempty"`
}

// A guest for whom staff books.
type DeskGuest struct {
	// The country of residence (ISO 3166-1 alpha-2), for statistics.
	Country string `json:"country,omitempty"`
	// The email address, which receives the confirmation. Without one, no mails are sent.
	Email string `json:"email,omitempty"`
	// The language of mails and documents, a tag of BCP 47 such as `ja`. English without one.
	Language string `json:"language,omitempty"`
	// The full name.
	Name string `json:"name"`
	// The phone number, with country code.
	Phone string `json:"phone,omitempty"`
}

// A reservation that staff makes for a guest.
type DeskReservationCreate struct {
	// The price of the rooms with all taxes, in place of that of the offer. Extras are added to it. It needs
	// `refunds:write`.
	AgreedPrice *Money `json:"agreed_price,omitempty"`
	// The name of one of the hotel's `cancellation_policies`, in place of the rate plan's.
	CancellationPolicy string `json:"cancellation_policy,omitempty"`
	// The company that it is for; by default that of the offer. If the company pays the room, the reservation is
	// confirmed without a payment or a deposit.
	CompanyID string `json:"company_id,omitempty"`
	// Whether the guests leave on the day of their arrival. The offer is for that night, and `payment_mode` is
	// `at_hotel`. The price is an incidental on the folio. The rooms are taken until the guests are checked out, and
	// reports count no night.
	DayUse *bool `json:"day_use,omitempty"`
	// The last day to pay the deposit, from today to the check-in date. By default after the hotel's
	// `transfer_days`.
	DepositDueOn string `json:"deposit_due_on,omitempty"`
	// The enquiry that it answers, usually with `option_until`. The enquiry is deleted; 404 if it is gone already.
	EnquiryID string `json:"enquiry_id,omitempty"`
	// Extras to book, in place of those in the offer. They are added to its total at the hotel's current prices.
	Extras []ExtraChoice `json:"extras,omitempty"`
	// A guest for whom staff books.
	Guest DeskGuest `json:"guest"`
	// The record of a returning guest. By default the one with the email address, else with the name and the phone
	// number, else a new one.
	GuestID string `json:"guest_id,omitempty"`
	// The `reservation_id` of a `booking_lost` finding with `held_rooms`. The new reservation gets these rooms, and
	// shortly afterwards the payments, which ends the finding. List its offers with `include_sold_out`. If it costs
	// less than was paid, the payment stays a finding.
	LostReservationID string `json:"lost_reservation_id,omitempty"`
	// A sealed offer, from `GET /v1/hotels/{hotel_id}/offers` without `reservation_id`. Required without `stays`.
	Offer string `json:"offer,omitempty"`
	// Makes it an option: the rooms are held until the end of this day, from today to the check-in date. The guest
	// is mailed an offer, and accepts it as `payment_mode` says. A reservation for 0 is confirmed all the same.
	OptionUntil string `json:"option_until,omitempty"`
	// Why restrictions and closed nights do not apply. Such offers are listed with `override_restrictions`.
	OverrideReason string `json:"override_reason,omitempty"`
	// How the guest pays. By default `deposit`, and for an option `card`. `deposit`: confirmed at once, and the
	// amount that the terms ask for in advance is due by a date, by transfer if the hotel has an IBAN. `link`: the
	// same, with a payment link by mail. `at_hotel`: confirmed at once, with nothing due before the arrival. `card`:
	// held until it is paid.
	PaymentMode PaymentMode `json:"payment_mode,omitempty"`
	// The name of one of the hotel's `payment_terms`, in place of the rate plan's. Not with `at_hotel`.
	PaymentTermsName string `json:"payment_terms_name,omitempty"`
	// The portal that has sold the stay, whose price is the `agreed_price`. The reservation then has no compulsory
	// charges and no deposit, and the guest gets no confirmation. Not with `card`, `link`, an option, a day use or a
	// block. It can overbook the hotel: list its offers with `include_sold_out`.
	Portal *ReservationPortalCreate `json:"portal,omitempty"`
	// The hotel's own reference.
	Reference string `json:"reference,omitempty"`
	// Special requests of the guest.
	Requests string `json:"requests,omitempty"`
	// The numbered room for the first stay of its type, or else for the first stay. If it is not free, nothing is
	// booked: 409 `room-taken`. A reservation that is held gets it when it is paid, if it is still free.
	RoomID string `json:"room_id,omitempty"`
	// In place of `offer`: several offers of one hotel, whose dates leave no night out. All are booked, or none.
	Stays []StayCreate `json:"stays,omitempty"`
}

// A city, a region or a hotel.
type Destination struct {
	// The country code (ISO 3166-1 alpha-2).
	Country string `json:"country"`
	// The name with the place that contains it, such as `Zermatt, Switzerland`.
	FullName string `json:"full_name"`
	// The number of hotels that can be booked there. Omitted for a hotel.
	HotelCount *int32 `json:"hotel_count,omitempty"`
	// The id. Pass that of a city or a region as `city` to `GET /v1/search/hotels`.
	ID string `json:"id"`
	// The kind of a destination.
	Kind DestinationKind `json:"kind"`
	// The latitude, in degrees north. Omitted for a region, and for a hotel whose position is approximate.
	Latitude *float64 `json:"latitude,omitempty"`
	// The longitude, in degrees east. Omitted for a region, and for a hotel whose position is approximate.
	Longitude *float64 `json:"longitude,omitempty"`
	// The name.
	Name string `json:"name"`
}

// The kind of a destination.
type DestinationKind string

const (
	DestinationKindCity   DestinationKind = "city"
	DestinationKindRegion DestinationKind = "region"
	DestinationKindHotel  DestinationKind = "hotel"
)

// One page of a list.
type DestinationPage struct {
	// The items of this page.
	Items []Destination `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// A cardholder's claim against a payment. While one that is no inquiry is open, the payment cannot be refunded.
type Dispute struct {
	// The disputed amount, in minor units.
	Amount int64 `json:"amount"`
	// The id by which the bank's dashboard lists it. An import replaces it by `imported_1`, …
	BankReference string `json:"bank_reference"`
	// When it was opened.
	CreatedAt time.Time `json:"created_at"`
	// The currency code (ISO 4217), such as `EUR`.
	Currency string `json:"currency"`
	// Whether the bank has taken the amount from the hotel's balance.
	FundsWithdrawn bool `json:"funds_withdrawn"`
	// Whether the cardholder's bank only asks for information. An inquiry moves no money, and can become a
	// chargeback.
	Inquiry bool `json:"inquiry"`
	// The bank's code for the claim: `fraudulent`, `product_not_received`, `duplicate`, …
	Reason string `json:"reason"`
	// The deadline for evidence, while the status is `needs_response`.
	ResponseDueAt *time.Time `json:"response_due_at,omitempty"`
	// The status of a dispute.
	Status DisputeStatus `json:"status"`
}

// The bank's decision of a dispute of an imported payment.
type DisputeDecision struct {
	// As the bank's dashboard shows it.
	Outcome DisputeOutcome `json:"outcome"`
}

// How the bank has decided a dispute: if it is `won`, the hotel keeps the money; if it is `lost`, the cardholder
// does.
type DisputeOutcome string

const (
	DisputeOutcomeWon  DisputeOutcome = "won"
	DisputeOutcomeLost DisputeOutcome = "lost"
)

// The status of a dispute.
type DisputeStatus string

const (
	DisputeStatusNeedsResponse DisputeStatus = "needs_response"
	DisputeStatusUnderReview   DisputeStatus = "under_review"
	DisputeStatusWon           DisputeStatus = "won"
	DisputeStatusLost          DisputeStatus = "lost"
	DisputeStatusClosed        DisputeStatus = "closed"
)

// A document to render.
type DocumentCreate struct {
	// The data of the template; at most 256 KiB. Amounts are `{"amount": minor units, "currency": "EUR"}`.
	Data map[string]interface{} `json:"data"`
	// The template's name.
	Template string `json:"template"`
}

// A new email address.
type EmailChange struct {
	// The new email address
	Email string `json:"email"`
	// The current password
	Password string `json:"password"`
}

// The token of a link from a mail.
type EmailVerify struct {
	// The `token` of the link
	Token string `json:"token"`
}

// A guest's request for rooms. It reserves nothing, and its email address is not proven.
type Enquiry struct {
	// The number of adults in all rooms.
	Adults int32 `json:"adults"`
	// The date of arrival.
	CheckIn string `json:"check_in"`
	// The date of departure.
	CheckOut string `json:"check_out"`
	// The age of each child.
	Children []int32 `json:"children"`
	// When it was sent.
	CreatedAt time.Time `json:"created_at"`
	// The email address for the hotel's offer.
	Email string `json:"email"`
	// When it is deleted without an answer: after 14 days, or at the end of its day of arrival.
	ExpiresAt time.Time `json:"expires_at"`
	// The hotel.
	HotelID string `json:"hotel_id"`
	// `enq_…`
	ID string `json:"id"`
	// The guest's language (such as `de` or `pt-PT`).
	Language string `json:"language,omitempty"`
	// The guest's words to the hotel.
	Message string `json:"message,omitempty"`
	// The guest's full name.
	Name string `json:"name"`
	// The phone number.
	Phone string `json:"phone,omitempty"`
	// The room type that the guest prefers.
	RoomTypeID string `json:"room_type_id,omitempty"`
	// The number of rooms.
	Rooms int32 `json:"rooms"`
}

// The stay that a guest asks for, and the ways to reach the guest.
type EnquiryCreate struct {
	// The number of adults in all rooms.
	Adults int32 `json:"adults"`
	// The date of arrival.
	CheckIn string `json:"check_in"`
	// The date of departure.
	CheckOut string `json:"check_out"`
	// The age of each child.
	Children []int32 `json:"children,omitempty"`
	// The email address for the hotel's offer.
	Email string `json:"email"`
	// The guest's language (such as `de` or `pt-PT`).
	Language string `json:"language,omitempty"`
	// The guest's words to the hotel.
	Message string `json:"message,omitempty"`
	// The guest's full name.
	Name string `json:"name"`
	// The phone number.
	Phone string `json:"phone,omitempty"`
	// The room type that the guest prefers.
	RoomTypeID string `json:"room_type_id,omitempty"`
	// The number of rooms.
	Rooms int32 `json:"rooms"`
}

// The enquiries to dismiss.
type EnquiryDismiss struct {
	// Those that are gone already are ignored.
	EnquiryIds []string `json:"enquiry_ids"`
}

// One page of a list.
type EnquiryPage struct {
	// The items of this page.
	Items []Enquiry `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// An event. More types will be added: ignore any that you do not recognise.
type Event struct {
	// When it happened.
	CreatedAt time.Time `json:"created_at"`
	// An event may be delivered more than once, always with the same id. Ids grow with time.
	ID string `json:"id"`
	// Whether it is about a test, such as a booking that was made with a test bank.
	Test bool `json:"test"`
	// The type of the event.
	Type string `json:"type"`
	// The subject of the event. Its type follows from Type, such as *ReservationEventData. It is *UnknownEventData for a type
	// that this version of the package does not know.
	Data any `json:"data"`
}

// The known types of events.
const (
	AvailabilityUpdatedEvent   = "availability.updated"
	BlockCreatedEvent          = "block.created"
	BlockReleasedEvent         = "block.released"
	BlockUpdatedEvent          = "block.updated"
	BusinessDayClosedEvent     = "business_day.closed"
	CompanyCreatedEvent        = "company.created"
	CompanyUpdatedEvent        = "company.updated"
	CompanyPaymentCreatedEvent = "company_payment.created"
	CompanyPaymentUpdatedEvent = "company_payment.updated"
	FeedGapEvent               = "feed.gap"
	FolioLinesPostedEvent      = "folio.lines_posted"
	GuestCreatedEvent          = "guest.created"
	GuestDeletedEvent          = "guest.deleted"
	GuestMergedEvent           = "guest.merged"
	GuestUpdatedEvent          = "guest.updated"
	HotelCreatedEvent          = "hotel.created"
	HotelUpdatedEvent          = "hotel.updated"
	InvoiceCreatedEvent        = "invoice.created"
	InvoiceUpdatedEvent        = "invoice.updated"
	PaymentCreatedEvent        = "payment.created"
	PaymentDisputeLostEvent    = "payment.dispute_lost"
	PaymentDisputeUpdatedEvent = "payment.dispute_updated"
	PaymentDisputeWonEvent     = "payment.dispute_won"
	PaymentDisputedEvent       = "payment.disputed"
	PaymentFailedEvent         = "payment.failed"
	PaymentRequiresActionEvent = "payment.requires_action"
	PaymentSucceededEvent      = "payment.succeeded"
	PaymentUpdatedEvent        = "payment.updated"
	RatesUpdatedEvent          = "rates.updated"
	RefundCreatedEvent         = "refund.created"
	RefundFailedEvent          = "refund.failed"
	RefundSucceededEvent       = "refund.succeeded"
	ReservationCancelledEvent  = "reservation.cancelled"
	ReservationCheckedInEvent  = "reservation.checked_in"
	ReservationCheckedOutEvent = "reservation.checked_out"
	ReservationConfirmedEvent  = "reservation.confirmed"
	ReservationCreatedEvent    = "reservation.created"
	ReservationExpiredEvent    = "reservation.expired"
	ReservationNoShowEvent     = "reservation.no_show"
	ReservationUpdatedEvent    = "reservation.updated"
	RoomCreatedEvent           = "room.created"
	RoomDeletedEvent           = "room.deleted"
	RoomUpdatedEvent           = "room.updated"
	SaleCreatedEvent           = "sale.created"
	SaleReversedEvent          = "sale.reversed"
	StayCancelledEvent         = "stay.cancelled"
	StayCheckedInEvent         = "stay.checked_in"
	StayCheckedOutEvent        = "stay.checked_out"
	StayNoShowEvent            = "stay.no_show"
	StayUpdatedEvent           = "stay.updated"
	UserCreatedEvent           = "user.created"
	UserDeletedEvent           = "user.deleted"
	UserUpdatedEvent           = "user.updated"
	WebhookEndpointTestEvent   = "webhook_endpoint.test"
)

func newEventData(eventType string) any {
	switch eventType {
	case AvailabilityUpdatedEvent:
		return new(AvailabilityEventData)
	case BlockCreatedEvent:
		return new(BlockEventData)
	case BlockReleasedEvent:
		return new(BlockEventData)
	case BlockUpdatedEvent:
		return new(BlockEventData)
	case BusinessDayClosedEvent:
		return new(BusinessDayEventData)
	case CompanyCreatedEvent:
		return new(CompanyEventData)
	case CompanyUpdatedEvent:
		return new(CompanyEventData)
	case CompanyPaymentCreatedEvent:
		return new(CompanyPaymentEventData)
	case CompanyPaymentUpdatedEvent:
		return new(CompanyPaymentEventData)
	case FeedGapEvent:
		return new(FeedEventData)
	case FolioLinesPostedEvent:
		return new(FolioEventData)
	case GuestCreatedEvent:
		return new(GuestEventData)
	case GuestDeletedEvent:
		return new(GuestEventData)
	case GuestMergedEvent:
		return new(GuestEventData)
	case GuestUpdatedEvent:
		return new(GuestEventData)
	case HotelCreatedEvent:
		return new(HotelEventData)
	case HotelUpdatedEvent:
		return new(HotelEventData)
	case InvoiceCreatedEvent:
		return new(InvoiceEventData)
	case InvoiceUpdatedEvent:
		return new(InvoiceEventData)
	case PaymentCreatedEvent:
		return new(PaymentEventData)
	case PaymentDisputeLostEvent:
		return new(PaymentEventData)
	case PaymentDisputeUpdatedEvent:
		return new(PaymentEventData)
	case PaymentDisputeWonEvent:
		return new(PaymentEventData)
	case PaymentDisputedEvent:
		return new(PaymentEventData)
	case PaymentFailedEvent:
		return new(PaymentEventData)
	case PaymentRequiresActionEvent:
		return new(PaymentEventData)
	case PaymentSucceededEvent:
		return new(PaymentEventData)
	case PaymentUpdatedEvent:
		return new(PaymentEventData)
	case RatesUpdatedEvent:
		return new(RatesEventData)
	case RefundCreatedEvent:
		return new(RefundEventData)
	case RefundFailedEvent:
		return new(RefundEventData)
	case RefundSucceededEvent:
		return new(RefundEventData)
	case ReservationCancelledEvent:
		return new(ReservationEventData)
	case ReservationCheckedInEvent:
		return new(ReservationEventData)
	case ReservationCheckedOutEvent:
		return new(ReservationEventData)
	case ReservationConfirmedEvent:
		return new(ReservationEventData)
	case ReservationCreatedEvent:
		return new(ReservationEventData)
	case ReservationExpiredEvent:
		return new(ReservationEventData)
	case ReservationNoShowEvent:
		return new(ReservationEventData)
	case ReservationUpdatedEvent:
		return new(ReservationEventData)
	case RoomCreatedEvent:
		return new(RoomEventData)
	case RoomDeletedEvent:
		return new(RoomEventData)
	case RoomUpdatedEvent:
		return new(RoomEventData)
	case SaleCreatedEvent:
		return new(SaleEventData)
	case SaleReversedEvent:
		return new(SaleEventData)
	case StayCancelledEvent:
		return new(StayEventData)
	case StayCheckedInEvent:
		return new(StayEventData)
	case StayCheckedOutEvent:
		return new(StayEventData)
	case StayNoShowEvent:
		return new(StayEventData)
	case StayUpdatedEvent:
		return new(StayEventData)
	case UserCreatedEvent:
		return new(UserEventData)
	case UserDeletedEvent:
		return new(UserEventData)
	case UserUpdatedEvent:
		return new(UserEventData)
	case WebhookEndpointTestEvent:
		return new(WebhookEndpointEventData)
	}
	return new(UnknownEventData)
}

// The rooms of a type that can be sold.
type EventAvailability struct {
	// The hotel.
	HotelID string `json:"hotel_id"`
	// Unique among all objects of this server, and the same in each event of the object.
	ID string `json:"id"`
	// Consecutive nights that include those which have changed.
	Nights []EventAvailabilityNight `json:"nights"`
	// The kind of object.
	Object string `json:"object"`
	// The room type.
	RoomTypeID string `json:"room_type_id"`
	// Whether it is a test: as the event's `test`.
	Test bool `json:"test"`
}

// The rooms that can be sold on a night.
type EventAvailabilityNight struct {
	// The date on which the night begins.
	Date string `json:"date"`
	// The number of rooms; 0 while the night is not sold.
	RoomsLeft int32 `json:"rooms_left"`
}

// A block, without its name, its code and its rooms.
type EventBlock struct {
	// The first check-in date.
	CheckIn string `json:"check_in"`
	// The last check-out date.
	CheckOut string `json:"check_out"`
	// The last day on which it keeps its rooms.
	CutOff string `json:"cut_off"`
	// The hotel.
	HotelID string `json:"hotel_id"`
	// Unique among all objects of this server, and the same in each event of the object.
	ID string `json:"id"`
	// The kind of object.
	Object string `json:"object"`
	// The status.
	Status string `json:"status"`
	// Whether it is a test: as the event's `test`.
	Test bool `json:"test"`
	// When it was last changed.
	UpdatedAt time.Time `json:"updated_at"`
	// The version, as in its `ETag`.
	Version int64 `json:"version"`
}

// A closed day of the books.
type EventBusinessDay struct {
	// Its date.
	Date string `json:"date"`
	// The number of its entries in the journal.
	EntryCount int64 `json:"entry_count"`
	// SHA-256 of its entries, its statistics and the hash of the day before, in hexadecimal.
	Hash string `json:"hash"`
	// The hotel.
	HotelID string `json:"hotel_id"`
	// Unique among all objects of this server, and the same in each event of the object.
	ID string `json:"id"`
	// The kind of object.
	Object string `json:"object"`
	// Whether it is a test: as the event's `test`.
	Test bool `json:"test"`
}

// A company, without its details.
type EventCompany struct {
	// Whether it can get new reservations.
	Active bool `json:"active"`
	// The hotel.
	HotelID string `json:"hotel_id"`
	// Unique among all objects of this server, and the same in each event of the object.
	ID string `json:"id"`
	// The kind of object.
	Object string `json:"object"`
	// Whether it is a test: as the event's `test`.
	Test bool `json:"test"`
	// The version, as in its `ETag`.
	Version int64 `json:"version"`
}

// A company's payment, refund or write-off, or the reversal of one.
type EventCompanyPayment struct {
	// In minor units, and positive.
	Amount int64 `json:"amount"`
	// The company.
	CompanyID string `json:"company_id"`
	// The part that settles no invoice.
	Credit Money `json:"credit"`
	// The currency of `amount`.
	Currency string `json:"currency"`
	// Its number in the company's account.
	EntryNumber int64 `json:"entry_number"`
	// The hotel.
	HotelID string `json:"hotel_id"`
	// Unique among all objects of this server, and the same in each event of the object.
	ID string `json:"id"`
	// The invoices that it settles.
	InvoiceIds []string `json:"invoice_ids"`
	// The kind of entry.
	Kind string `json:"kind"`
	// The kind of object.
	Object string `json:"object"`
	// How it was paid; absent if no money has moved.
	PaymentMethod string `json:"payment_method,omitempty"`
	// Whether it is a test: as the event's `test`.
	Test bool `json:"test"`
	// When it was last changed.
	UpdatedAt time.Time `json:"updated_at"`
}

// Consecutive nights of a stay in one room.
type EventDoor struct {
	// From when it should no longer open.
	ClosesAt time.Time `json:"closes_at"`
	// The first night.
	From string `json:"from"`
	// From when the door should open for the stay.
	OpensAt time.Time `json:"opens_at"`
	// The room.
	RoomID string `json:"room_id"`
	// The number on the door.
	RoomNumber string `json:"room_number"`
	// The last night, included.
	To string `json:"to"`
}

// A gap in the feed.
type EventFeed struct {
	// Unique among all objects of this server, and the same in each event of the object.
	ID string `json:"id"`
	// Events between this time and this event may be missing. If it is absent, any earlier event may be.
	MissingSince *time.Time `json:"missing_since,omitempty"`
	// The kind of object.
	Object string `json:"object"`
	// Whether it is a test: as the event's `test`.
	Test bool `json:"test"`
}

// The folio of a reservation, with its new lines.
type EventFolio struct {
	// The sum of all lines that no company pays.
	Balance Balance `json:"balance"`
	// The hotel.
	HotelID string `json:"hotel_id"`
	// Unique among all objects of this server, and the same in each event of the object.
	ID string `json:"id"`
	// The new lines, in the currency of `balance`.
	Lines []EventFolioLine `json:"lines"`
	// The kind of object.
	Object string `json:"object"`
	// The reservation.
	ReservationID string `json:"reservation_id"`
	// Whether it is a test: as the event's `test`.
	Test bool `json:"test"`
}

// A line of a folio, without its description.
type EventFolioLine struct {
	// In minor units, with all taxes. Charges and refunds are positive; payments and discounts are negative.
	Amount int64 `json:"amount"`
	// The night that it is for, or else the hotel's business date when it was posted.
	Date string `json:"date"`
	// As on the folio, such as `room_night` or `payment`.
	Kind string `json:"kind"`
	// Counts the lines of the folio, from 1.
	LineNumber int32 `json:"line_number"`
	// Of the reversal and the copy by which a charge has moved to another payer: the charge's first line.
	MovedFromLineNumber *int32 `json:"moved_from_line_number,omitempty"`
	// `amount` without its taxes.
	NetAmount int64 `json:"net_amount"`
	// Who pays the charge, or for whom the payment or refund is.
	Payer Payer `json:"payer"`
	// The payment, of a payment or a refund.
	PaymentID string `json:"payment_id,omitempty"`
	// The line that this one reverses.
	ReversesLineNumber *int32 `json:"reverses_line_number,omitempty"`
	// The stay that it is for; absent if it is for the whole booking.
	StayID string `json:"stay_id,omitempty"`
}

// The record of a guest, without its details.
type EventGuest struct {
	// The hotel.
	HotelID string `json:"hotel_id"`
	// Unique among all objects of this server, and the same in each event of the object.
	ID string `json:"id"`
	// Of a guest who was a duplicate: the guest who stays.
	MergedIntoID string `json:"merged_into_id,omitempty"`
	// The kind of object.
	Object string `json:"object"`
	// Whether it is a test: as the event's `test`.
	Test bool `json:"test"`
	// The version, as in its `ETag`.
	Version int64 `json:"version"`
}

// A hotel, without its details.
type EventHotel struct {
	// Whether it can be booked.
	Active bool `json:"active"`
	// Unique among all objects of this server, and the same in each event of the object.
	ID string `json:"id"`
	// The kind of object.
	Object string `json:"object"`
	// The owner's reference.
	Reference string `json:"reference"`
	// Whether it is a test: as the event's `test`.
	Test bool `json:"test"`
	// The version, as in its `ETag`.
	Version int64 `json:"version"`
}

// An invoice or a credit note, without its buyer and its lines.
type EventInvoice struct {
	// Of a credit note: the invoice that it cancels.
	CancelsID string `json:"cancels_id,omitempty"`
	// The company whose account it is for.
	CompanyID string `json:"company_id,omitempty"`
	// Of an invoice: the credit note that has cancelled it.
	CreditNoteID string `json:"credit_note_id,omitempty"`
	// The date by which it is to be paid.
	DueOn string `json:"due_on"`
	// The numbers of its charges on the folio.
	FolioLineNumbers []int32 `json:"folio_line_numbers"`
	// The hotel.
	HotelID string `json:"hotel_id"`
	// Unique among all objects of this server, and the same in each event of the object.
	ID string `json:"id"`
	// Its date.
	IssuedOn string `json:"issued_on"`
	// An invoice, or the credit note that cancels one.
	Kind string `json:"kind"`
	// Its number.
	Number string `json:"number"`
	// The kind of object.
	Object string `json:"object"`
	// The part that is still to be paid.
	Open Money `json:"open"`
	// The part that was paid when it was issued.
	Paid Money `json:"paid"`
	// The reservation, unless it is for a company's account.
	ReservationID string `json:"reservation_id,omitempty"`
	// Whether it is a test: as the event's `test`.
	Test bool `json:"test"`
	// An amount of money.
	Total Money `json:"total"`
	// When it was last changed.
	UpdatedAt time.Time `json:"updated_at"`
}

// A period in which a room is out of order, without its reason.
type EventOutage struct {
	// The first night.
	From string `json:"from"`
	// The last night, included.
	To string `json:"to"`
}

// A page of the feed.
type EventPage struct {
	// The events, oldest first.
	Items []Event `json:"items"`
	// Everything up to this event was considered. Pass it as `after` to continue later.
	LastEventID string `json:"last_event_id"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
}

// A payment.
type EventPayment struct {
	// In minor units; absent until it is known.
	Amount *int64 `json:"amount,omitempty"`
	// The bank's id of a payment by card.
	BankReference string `json:"bank_reference,omitempty"`
	// When it was created.
	CreatedAt time.Time `json:"created_at"`
	// The currency of `amount`.
	Currency string `json:"currency,omitempty"`
	// Why it failed: the `code` of its `failure`.
	FailureCode string `json:"failure_code,omitempty"`
	// The hotel; absent until the amount is known.
	HotelID string `json:"hotel_id,omitempty"`
	// Unique among all objects of this server, and the same in each event of the object.
	ID string `json:"id"`
	// The invoice that it was recorded for.
	InvoiceID string `json:"invoice_id,omitempty"`
	// The kind of object.
	Object string `json:"object"`
	// How it is made.
	PaymentMethod string `json:"payment_method"`
	// The refunded amount; absent if nothing was refunded.
	Refunded *Money `json:"refunded,omitempty"`
	// The reservation.
	ReservationID string `json:"reservation_id"`
	// The status.
	Status string `json:"status"`
	// Whether it is a test: as the event's `test`.
	Test bool `json:"test"`
	// The version, as in its `ETag`.
	Version int64 `json:"version"`
}

// The price of a room for a night.
type EventPrice struct {
	// The price in minor units, with included taxes only.
	Amount int64 `json:"amount"`
	// The rate plan.
	RatePlanID string `json:"rate_plan_id"`
}

// The prices and restrictions of a room type.
type EventRates struct {
	// The currency of the prices.
	Currency string `json:"currency"`
	// The hotel.
	HotelID string `json:"hotel_id"`
	// Unique among all objects of this server, and the same in each event of the object.
	ID string `json:"id"`
	// Consecutive nights that include those which have changed.
	Nights []EventRatesNight `json:"nights"`
	// The kind of object.
	Object string `json:"object"`
	// The room type.
	RoomTypeID string `json:"room_type_id"`
	// Whether it is a test: as the event's `test`.
	Test bool `json:"test"`
}

// The prices and restrictions of a night.
type EventRatesNight struct {
	// No arrival on this day.
	ClosedToArrival bool `json:"closed_to_arrival"`
	// No departure on this day.
	ClosedToDeparture bool `json:"closed_to_departure"`
	// The date on which the night begins.
	Date string `json:"date"`
	// The minimum stay of guests who arrive on this day, in nights.
	MinStay int32 `json:"min_stay"`
	// The prices of a room by rate plan.
	Prices []EventPrice `json:"prices"`
	// The further restrictions of single rate plans; absent if there are none.
	RatePlanRestrictions []RatePlanRestriction `json:"rate_plan_restrictions,omitempty"`
}

// A refund.
type EventRefund struct {
	// In minor units.
	Amount int64 `json:"amount"`
	// When it was created.
	CreatedAt time.Time `json:"created_at"`
	// The currency of `amount`.
	Currency string `json:"currency"`
	// The hotel.
	HotelID string `json:"hotel_id,omitempty"`
	// Unique among all objects of this server, and the same in each event of the object.
	ID string `json:"id"`
	// The kind of object.
	Object string `json:"object"`
	// The payment.
	PaymentID string `json:"payment_id"`
	// The reservation.
	ReservationID string `json:"reservation_id"`
	// The status.
	Status string `json:"status"`
	// Whether it is a test: as the event's `test`.
	Test bool `json:"test"`
}

// A reservation, without its guests.
type EventReservation struct {
	// The balance of its folio.
	Balance Balance `json:"balance"`
	// The date of its first night.
	CheckIn string `json:"check_in"`
	// The day after its last night.
	CheckOut string `json:"check_out"`
	// When it was created.
	CreatedAt time.Time `json:"created_at"`
	// The number of guests.
	Guests int32 `json:"guests"`
	// When its hold ends; only while held.
	HoldExpiresAt *time.Time `json:"hold_expires_at,omitempty"`
	// The hotel.
	HotelID string `json:"hotel_id"`
	// Unique among all objects of this server, and the same in each event of the object.
	ID string `json:"id"`
	// The kind of object.
	Object string `json:"object"`
	// Payments less refunds.
	Paid Money `json:"paid"`
	// The open payment, or the one that succeeded.
	PaymentID string `json:"payment_id,omitempty"`
	// The amount that the guest was mailed a payment link for, while it is unpaid.
	PaymentRequested *Money `json:"payment_requested,omitempty"`
	// The rate plan.
	RatePlanID string `json:"rate_plan_id"`
	// The booker's own reference.
	Reference string `json:"reference,omitempty"`
	// The room type; for different rooms, of the first.
	RoomTypeID string `json:"room_type_id"`
	// The type of each room; absent if all are of `room_type_id`.
	RoomTypeIds []string `json:"room_type_ids,omitempty"`
	// The number of rooms.
	Rooms int32 `json:"rooms"`
	// The status.
	Status string `json:"status"`
	// One for each room.
	Stays []EventStayOutline `json:"stays"`
	// Whether it is a test: as the event's `test`.
	Test bool `json:"test"`
	// The total price.
	Total Money `json:"total"`
	// When it was last changed.
	UpdatedAt time.Time `json:"updated_at"`
	// The version, as in its `ETag`.
	Version int64 `json:"version"`
}

// A numbered room.
type EventRoom struct {
	// Its condition, as it was last set.
	Condition string `json:"condition"`
	// The hotel.
	HotelID string `json:"hotel_id"`
	// Unique among all objects of this server, and the same in each event of the object.
	ID string `json:"id"`
	// The number on the door.
	Number string `json:"number"`
	// The kind of object.
	Object string `json:"object"`
	// The periods in which it is out of order.
	Outages []EventOutage `json:"outages"`
	// The room type.
	RoomTypeID string `json:"room_type_id"`
	// Whether it is a test: as the event's `test`.
	Test bool `json:"test"`
	// When it was last changed.
	UpdatedAt time.Time `json:"updated_at"`
	// The version, as in its `ETag`.
	Version int64 `json:"version"`
}

// A sale without a booking.
type EventSale struct {
	// The amount paid, in minor units.
	Amount int64 `json:"amount"`
	// The currency of `amount`.
	Currency string `json:"currency"`
	// The business date of the sale, or of its reversal.
	Date string `json:"date"`
	// The hotel.
	HotelID string `json:"hotel_id"`
	// Unique among all objects of this server, and the same in each event of the object.
	ID string `json:"id"`
	// The kind of object.
	Object string `json:"object"`
	// How it was paid.
	PaymentMethod string `json:"payment_method"`
	// Its number.
	SaleNumber int32 `json:"sale_number"`
	// Whether it is a test: as the event's `test`.
	Test bool `json:"test"`
}

// One room of a reservation, with its doors, and without its guests and amounts.
type EventStay struct {
	// The date of its first night.
	CheckIn string `json:"check_in"`
	// The day after its last night; after an early departure, the day of that.
	CheckOut string `json:"check_out"`
	// Its rooms in the order of time. Empty once it has ended, and before the check-in unless staff has chosen its
	// room.
	Doors []EventDoor `json:"doors"`
	// The hotel.
	HotelID string `json:"hotel_id"`
	// Unique among all objects of this server, and the same in each event of the object.
	ID string `json:"id"`
	// The kind of object.
	Object string `json:"object"`
	// The reservation.
	ReservationID string `json:"reservation_id"`
	// The room that its guests are in on the hotel's business date, will arrive in, or have just left.
	RoomID string `json:"room_id,omitempty"`
	// The number of that room.
	RoomNumber string `json:"room_number,omitempty"`
	// The room type.
	RoomTypeID string `json:"room_type_id"`
	// Its own status.
	Status string `json:"status"`
	// Whether it is a test: as the event's `test`.
	Test bool `json:"test"`
	// The version of its reservation. The event on the day of a planned move repeats it.
	Version int64 `json:"version"`
}

// One room of a reservation.
type EventStayOutline struct {
	// The date of its first night.
	CheckIn string `json:"check_in"`
	// The day after its last night; after an early departure, the day of that.
	CheckOut string `json:"check_out"`
	// The id of the stay.
	ID string `json:"id"`
	// Its own status.
	Status string `json:"status"`
}

// One page of a list.
type EventStayPage struct {
	// The items of this page.
	Items []EventStay `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// An account.
type EventUser struct {
	// Unique among all objects of this server, and the same in each event of the object.
	ID string `json:"id"`
	// The kind of object.
	Object string `json:"object"`
	// Whether it is a test: as the event's `test`.
	Test bool `json:"test"`
}

// A webhook endpoint.
type EventWebhookEndpoint struct {
	// Unique among all objects of this server, and the same in each event of the object.
	ID string `json:"id"`
	// The kind of object.
	Object string `json:"object"`
	// Whether it is a test: as the event's `test`.
	Test bool `json:"test"`
}

// An account in an export.
type ExportedAccount struct {
	// When it was created
	CreatedAt time.Time `json:"created_at"`
	// The email address
	Email string `json:"email"`
	// The name that the account had before
	FormerName string `json:"former_name,omitempty"`
	// `usr_…`
	ID string `json:"id"`
	// The language of mails; empty if it is not known
	Language string `json:"language"`
	// The user's name
	Name string `json:"name"`
	// The names of its passkeys
	Passkeys []string `json:"passkeys"`
	// The address that is to replace it
	PendingEmail string `json:"pending_email,omitempty"`
	// The names that hotels keep for it as a member of staff. An erasure leaves them for as long as invoices are
	// kept
	StaffNames []string `json:"staff_names"`
	// Whether two-step verification is on
	TwoStep bool `json:"two_step"`
}

// An enquiry in an export.
type ExportedEnquiry struct {
	// The number of adults in all rooms.
	Adults int32 `json:"adults"`
	// The date of arrival.
	CheckIn string `json:"check_in"`
	// The date of departure.
	CheckOut string `json:"check_out"`
	// The age of each child.
	Children []int32 `json:"children"`
	// When it was sent
	CreatedAt time.Time `json:"created_at"`
	// The email address for the hotel's offer.
	Email string `json:"email"`
	// The hotel
	HotelID string `json:"hotel_id"`
	// `enq_…`
	ID string `json:"id"`
	// The guest's language (such as `de` or `pt-PT`).
	Language string `json:"language,omitempty"`
	// The guest's words to the hotel.
	Message string `json:"message,omitempty"`
	// The guest's full name.
	Name string `json:"name"`
	// The phone number.
	Phone string `json:"phone,omitempty"`
	// The room type that the guest prefers.
	RoomTypeID string `json:"room_type_id,omitempty"`
	// The number of rooms.
	Rooms int32 `json:"rooms"`
}

// A guest record in an export.
type ExportedGuest struct {
	// The name, and the ways to reach the guest
	ContactDetails ContactDetails `json:"contact_details"`
	// When it was made
	CreatedAt time.Time `json:"created_at"`
	// The hotel
	HotelID string `json:"hotel_id"`
	// `gst_…`
	ID string `json:"id"`
	// Notes of the hotel's staff
	NoteTexts []string `json:"note_texts"`
	// Other names, addresses and phone numbers with which the guest has booked
	OtherTexts []string `json:"other_texts"`
}

// A message from a portal in an export.
type ExportedMessage struct {
	// The latest message about a portal's booking.
	ChannelMessage ChannelMessage `json:"channel_message"`
	// The hotel
	HotelID string `json:"hotel_id"`
	// Its other personal texts, such as the address and the requests
	OtherTexts []string `json:"other_texts"`
}

// A payment in an export.
type ExportedPayment struct {
	// In minor units
	Amount *int64 `json:"amount,omitempty"`
	// The bank's id of a payment by card
	BankReference string `json:"bank_reference,omitempty"`
	// When it was started
	CreatedAt time.Time `json:"created_at"`
	// The currency of the amount and the refunds
	Currency string `json:"currency,omitempty"`
	// The guest's address at the time
	Email string `json:"email,omitempty"`
	// `pay_…`
	ID string `json:"id"`
	// The invoice that it was recorded for
	InvoiceID string `json:"invoice_id,omitempty"`
	// The guest's name on the receipt
	Name string `json:"name"`
	// The words of staff about its refunds
	NoteTexts []string `json:"note_texts"`
	// How it was paid
	PaymentMethod string `json:"payment_method"`
	// The masked card, or the method at the hotel
	PaymentMethodName string `json:"payment_method_name,omitempty"`
	// Present if the payment has succeeded
	ReceiptNumber string `json:"receipt_number,omitempty"`
	// The amounts of its refunds, in minor units
	RefundAmounts []int64 `json:"refund_amounts"`
	// `rsv_…`
	ReservationID string `json:"reservation_id"`
}

// A reservation in an export.
type ExportedReservation struct {
	// The planned time of arrival
	ArrivalTime string `json:"arrival_time,omitempty"`
	// The booking number
	BookingNumber string `json:"booking_number"`
	// The rooms that were cancelled alone
	CancelledStays []ExportedStay `json:"cancelled_stays"`
	// The date of arrival
	CheckIn string `json:"check_in"`
	// The date of departure
	CheckOut string `json:"check_out"`
	// The ages of the children
	Children []int32 `json:"children"`
	// The country of residence
	Country string `json:"country,omitempty"`
	// When it was made
	CreatedAt time.Time `json:"created_at"`
	// The guest's earlier addresses
	FormerEmails []string `json:"former_emails"`
	// The guest of a reservation.
	Guest ReservationGuest `json:"guest"`
	// The number of people, with the children
	Guests int32 `json:"guests"`
	// The hotel's name
	HotelName string `json:"hotel_name"`
	// `rsv_…`
	ID string `json:"id"`
	// The buyer on receipts
	InvoiceAddress *InvoiceAddress `json:"invoice_address,omitempty"`
	// The buyers on its invoices
	InvoiceBuyers []Buyer `json:"invoice_buyers"`
	// The numbers of its invoices
	InvoiceNumbers []string `json:"invoice_numbers"`
	// Notes of the hotel's staff
	NoteTexts []string `json:"note_texts"`
	// All its other personal texts, such as the descriptions of charges
	OtherTexts []string `json:"other_texts"`
	// The booker's own reference
	Reference string `json:"reference,omitempty"`
	// The guest's entries in the guest register, without companions. A user's own export has the numbers of
	// documents masked
	Registrations []RegistrationForm `json:"registrations"`
	// Special requests
	Requests string `json:"requests,omitempty"`
	// The names of the room types
	RoomTypeName string `json:"room_type_name"`
	// The number of rooms
	Rooms int32 `json:"rooms"`
	// The masked card that the bank has saved for later charges
	SavedCard string `json:"saved_card,omitempty"`
	// As that of a reservation
	Status string `json:"status"`
	// Its rooms
	Stays []ExportedStay `json:"stays"`
	// The price of the stay
	Total Money `json:"total"`
}

// A guest's part of another person's reservation in an export.
type ExportedRooms struct {
	// The hotel's name
	HotelName string `json:"hotel_name"`
	// The descriptions of their charges, and the texts on the guest's invoices
	OtherTexts []string `json:"other_texts"`
	// Their entries in the guest register. A user's own export has the numbers of documents masked
	Registrations []RegistrationForm `json:"registrations"`
	// `rsv_…`
	ReservationID string `json:"reservation_id"`
	// The guest's rooms
	Stays []ExportedStay `json:"stays"`
}

// A room of a reservation in an export.
type ExportedStay struct {
	// The number of adults
	Adults int32 `json:"adults"`
	// The date of arrival
	CheckIn string `json:"check_in"`
	// The date of departure
	CheckOut string `json:"check_out"`
	// The ages of the children
	Children []int32 `json:"children"`
	// The name of its guest, if that is not the guest who has booked
	GuestName string `json:"guest_name,omitempty"`
	// The name of the room type
	RoomTypeName string `json:"room_type_name"`
}

// The right value of an amount from another system.
type ExternalAmountCorrect struct {
	// Its whole new value in minor units, and not the difference. It can be 0.
	Amount int64 `json:"amount"`
	// The amount to correct.
	Kind ExternalAmountKind `json:"kind"`
}

// An amount of a reservation from a portal or a former system: the `fee` for the portal's rooms that were given
// up, the amount that it has `collected`, its `commission`, the money that was `paid` at the channel manager or
// `paid_before` in a former system, or the part of that which the hotel has paid back.
type ExternalAmountKind string

const (
	ExternalAmountKindFee                ExternalAmountKind = "fee"
	ExternalAmountKindCollected          ExternalAmountKind = "collected"
	ExternalAmountKindCommission         ExternalAmountKind = "commission"
	ExternalAmountKindPaidBefore         ExternalAmountKind = "paid_before"
	ExternalAmountKindPaidBackInCash     ExternalAmountKind = "paid_back_in_cash"
	ExternalAmountKindPaidBackByTransfer ExternalAmountKind = "paid_back_by_transfer"
	ExternalAmountKindPaid               ExternalAmountKind = "paid"
)

// A service that guests can add to a stay, such as breakfast or parking, or a compulsory charge, such as final
// cleaning.
type Extra struct {
	// The price of one, in minor units.
	Amount int64 `json:"amount"`
	// Whether each room that is booked has it: once, or for each of its guests aged 2 and over. It is then in every
	// total, and cannot be chosen or removed.
	Compulsory bool `json:"compulsory"`
	// Its id. Send it again with a new name. Absent: that of the stored item with the same name, or else a new one.
	ID string `json:"id"`
	// The most items or persons in one reservation. Absent: 9 items, or all guests.
	MaxQuantity *int32 `json:"max_quantity,omitempty"`
	// The name that guests see; unique within the hotel.
	Name string `json:"name"`
	// The unit.
	Per ExtraUnit `json:"per"`
	// The room types that have a compulsory charge, by name. It follows one that is renamed. Absent: all of them.
	RoomTypeNames []string `json:"room_type_names,omitempty"`
	// Its only tax: one of the hotel's `taxes`, whose changes it follows.
	Tax *ExtraTax `json:"tax,omitempty"`
}

// An extra to book.
type ExtraChoice struct {
	// One of the hotel's `extras`. A compulsory one is ignored.
	ExtraID string `json:"extra_id"`
	// The number of items or persons; 0 is none. By default one item, or all guests aged 2 and over.
	Quantity *int32 `json:"quantity,omitempty"`
}

// A service that guests can add to a stay, such as breakfast or parking, or a compulsory charge, such as final
// cleaning.
type ExtraCreate struct {
	// The price of one, in minor units.
	Amount int64 `json:"amount"`
	// Whether each room that is booked has it: once, or for each of its guests aged 2 and over. It is then in every
	// total, and cannot be chosen or removed.
	Compulsory *bool `json:"compulsory,omitempty"`
	// Its id. Send it again with a new name. Absent: that of the stored item with the same name, or else a new one.
	ID string `json:"id,omitempty"`
	// The most items or persons in one reservation. Absent: 9 items, or all guests.
	MaxQuantity *int32 `json:"max_quantity,omitempty"`
	// The name that guests see; unique within the hotel.
	Name string `json:"name"`
	// The unit.
	Per ExtraUnit `json:"per"`
	// The room types that have a compulsory charge, by name. It follows one that is renamed. Absent: all of them.
	RoomTypeNames []string `json:"room_type_names,omitempty"`
	// Its only tax: one of the hotel's `taxes`, whose changes it follows.
	Tax *ExtraTax `json:"tax,omitempty"`
}

// One page of a list.
type ExtraPage struct {
	// The items of this page.
	Items []Extra `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// The tax on an extra. Choose one of the hotel's `taxes` by its `id` alone, or spell one out: it is then added
// to them, unless they have it. Responses have all members.
type ExtraTax struct {
	// The id of one of the hotel's `taxes`. It is ignored if the other members describe another tax.
	ID string `json:"id,omitempty"`
	// Whether the price includes it.
	Included *bool `json:"included,omitempty"`
	// Its kind, which cannot be `tourist`. Absent: `vat`.
	Kind TaxKind `json:"kind,omitempty"`
	// The name that guests see. Required, unless there is only an `id`.
	Name string `json:"name,omitempty"`
	// Percent, with at most four decimals. Required, unless there is only an `id`.
	Percent *float64 `json:"percent,omitempty"`
}

// Changes. Absent members are unchanged.
type ExtraTaxUpdate struct {
	// The id of one of the hotel's `taxes`. It is ignored if the other members describe another tax.
	ID *Nullable[string] `json:"id,omitempty"`
	// Whether the price includes it.
	Included *bool `json:"included,omitempty"`
	// Its kind, which cannot be `tourist`. Absent: `vat`.
	Kind *Nullable[TaxKind] `json:"kind,omitempty"`
	// The name that guests see. Required, unless there is only an `id`.
	Name *Nullable[string] `json:"name,omitempty"`
	// Percent, with at most four decimals. Required, unless there is only an `id`.
	Percent *Nullable[float64] `json:"percent,omitempty"`
}

// The unit that the price of an extra is for.
type ExtraUnit string

const (
	ExtraUnitStay        ExtraUnit = "stay"
	ExtraUnitNight       ExtraUnit = "night"
	ExtraUnitPerson      ExtraUnit = "person"
	ExtraUnitPersonNight ExtraUnit = "person_night"
)

// Changes. Absent members are unchanged.
type ExtraUpdate struct {
	// The price of one, in minor units.
	Amount *int64 `json:"amount,omitempty"`
	// Whether each room that is booked has it: once, or for each of its guests aged 2 and over. It is then in every
	// total, and cannot be chosen or removed.
	Compulsory *bool `json:"compulsory,omitempty"`
	// The most items or persons in one reservation. Absent: 9 items, or all guests.
	MaxQuantity *Nullable[int32] `json:"max_quantity,omitempty"`
	// The name that guests see; unique within the hotel.
	Name *string `json:"name,omitempty"`
	// The unit.
	Per *ExtraUnit `json:"per,omitempty"`
	// The room types that have a compulsory charge, by name. It follows one that is renamed. Absent: all of them.
	RoomTypeNames *[]string `json:"room_type_names,omitempty"`
	// Its only tax: one of the hotel's `taxes`, whose changes it follows.
	Tax *Nullable[ExtraTaxUpdate] `json:"tax,omitempty"`
}

// The object after the event.
type FeedEventData struct {
	// A gap in the feed.
	Object EventFeed `json:"object"`
}

// An invalid field.
type FieldProblem struct {
	// The name of the fault, such as `missing` or `too-long`, or else `invalid`. More names may be added.
	Code string `json:"code"`
	// Why the field is invalid.
	Detail string `json:"detail"`
	// A JSON pointer into the body, or `/NAME` of a parameter.
	Pointer string `json:"pointer"`
}

// A difference between the bank, payments and reservations.
type Finding struct {
	// The captured amount in minor units, if the payment is known.
	Amount *int64 `json:"amount,omitempty"`
	// The number by which the guest knows the booking.
	BookingNumber string `json:"booking_number"`
	// The day of arrival.
	CheckIn string `json:"check_in,omitempty"`
	// The day of departure.
	CheckOut string `json:"check_out,omitempty"`
	// The currency of `amount` (ISO 4217), such as `EUR`.
	Currency string `json:"currency,omitempty"`
	// When it ended. It is listed for another 30 days.
	EndedAt *time.Time `json:"ended_at,omitempty"`
	// When it was found.
	FoundAt time.Time `json:"found_at"`
	// Whether the guest's paid booking or payment was lost.
	GuestAffected bool `json:"guest_affected"`
	// The email address of the guest.
	GuestEmail string `json:"guest_email,omitempty"`
	// The name of the guest.
	GuestName string `json:"guest_name,omitempty"`
	// The rooms that are held for a lost booking while the finding is open. Absent if it was cancelled.
	HeldRooms []FindingRooms `json:"held_rooms,omitempty"`
	// The hotel, if it is known.
	HotelID string `json:"hotel_id,omitempty"`
	// The name of the hotel. Like the dates and the guest, it is absent while its source, which may be the bank, is
	// unavailable.
	HotelName string `json:"hotel_name,omitempty"`
	// The kind of difference.
	Kind FindingKind `json:"kind"`
	// When the email about that was queued.
	MailedAt *time.Time `json:"mailed_at,omitempty"`
	// Whether staff has to resolve it. All others are resolved without staff.
	NeedsStaff bool `json:"needs_staff"`
	// The action that staff took.
	Note string `json:"note,omitempty"`
	// How it ended; absent while it is open.
	Outcome FindingOutcome `json:"outcome,omitempty"`
	// The payment. There is at most one finding of each.
	PaymentID string `json:"payment_id"`
	// The part of it that is refunded, or being refunded.
	Refunded *Money `json:"refunded,omitempty"`
	// The reservation that it is for.
	ReservationID string `json:"reservation_id"`
}

// The kind of difference.
type FindingKind string

const (
	FindingKindPaymentLost        FindingKind = "payment_lost"
	FindingKindReservationDiffers FindingKind = "reservation_differs"
	FindingKindPaymentMissing     FindingKind = "payment_missing"
	FindingKindChargedTwice       FindingKind = "charged_twice"
	FindingKindBookingLost        FindingKind = "booking_lost"
	FindingKindCancellationLost   FindingKind = "cancellation_lost"
	FindingKindChangeLost         FindingKind = "change_lost"
)

// How a difference ended.
type FindingOutcome string

const (
	FindingOutcomeConfirmed FindingOutcome = "confirmed"
	FindingOutcomeCancelled FindingOutcome = "cancelled"
	FindingOutcomeRefunded  FindingOutcome = "refunded"
	FindingOutcomeUpdated   FindingOutcome = "updated"
	FindingOutcomeAgreed    FindingOutcome = "agreed"
	FindingOutcomeResolved  FindingOutcome = "resolved"
)

// One page of a list.
type FindingPage struct {
	// The items of this page.
	Items []Finding `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// The action that staff took to resolve a difference.
type FindingResolve struct {
	// For example `Second charge refunded at the bank on 24 November`.
	Note string `json:"note"`
}

// Rooms of one type that are held for a lost booking.
type FindingRooms struct {
	// The day of arrival.
	CheckIn string `json:"check_in"`
	// The day of departure.
	CheckOut string `json:"check_out"`
	// The room type.
	RoomTypeID string `json:"room_type_id"`
	// The number of rooms.
	Rooms int32 `json:"rooms"`
}

// A feature for which some countries require a certified system: recording `cash`, or issuing `invoices`.
type FiscalFeature string

const (
	FiscalFeatureCash     FiscalFeature = "cash"
	FiscalFeatureInvoices FiscalFeature = "invoices"
)

// The account of a reservation.
type Folio struct {
	// The sum of the lines that no company pays.
	Balance Balance `json:"balance"`
	// The part of the balance that the buyers of invoices pay later. The guest owes the rest.
	DueOnAccount Balance `json:"due_on_account"`
	// In the order of their posting. Lines are only appended: a correction is a line that reverses another.
	Lines []FolioLine `json:"lines"`
	// The booker, and each other payer who has a line.
	Payers []FolioPayer `json:"payers"`
	// The payers of new charges.
	Routing FolioRouting `json:"routing"`
}

// A discount of an `amount` or a `percent`.
type FolioDiscountCreate struct {
	// In minor units, and at most the rest of its lines.
	Amount *int64 `json:"amount,omitempty"`
	// Standing charges of one payer. By default one payer's nights with their percentage tourist taxes, or their
	// fees if they have no nights. Among several payers that is the booker, unless `payer` names another.
	LineNumbers []int32 `json:"line_numbers,omitempty"`
	// By default that of the folio's `routing`; for a discount, that of its lines. Naming one needs `billing:write`.
	Payer *Payer `json:"payer,omitempty"`
	// In place of `amount`: a percentage of its lines after earlier discounts.
	Percent *float64 `json:"percent,omitempty"`
	// Only staff reads it, and it is erased with the guest.
	Reason string `json:"reason,omitempty"`
	// Your own name for the line, such as the number of a check. If you have posted it to this folio before, nothing
	// is posted, and the response is the first line: also after its reversal, and after the guest has left.
	Reference string `json:"reference,omitempty"`
	// The stay that it is for. By default the only one, or else the whole booking.
	StayID string `json:"stay_id,omitempty"`
}

// The object after the event.
type FolioEventData struct {
	// The folio of a reservation, with its new lines.
	Object EventFolio `json:"object"`
}

// An extra or an article to post.
type FolioExtraCreate struct {
	// In place of a `quantity`, for an article that is a `liability`, such as a tip: its amount in minor units.
	Amount *int64 `json:"amount,omitempty"`
	// One of the hotel's extras or articles, at its present price and with its tax.
	ExtraID string `json:"extra_id"`
	// By default that of the folio's `routing`; for a discount, that of its lines. Naming one needs `billing:write`.
	Payer *Payer `json:"payer,omitempty"`
	// How many of it.
	Quantity *int32 `json:"quantity,omitempty"`
	// Your own name for the line, such as the number of a check. If you have posted it to this folio before, nothing
	// is posted, and the response is the first line: also after its reversal, and after the guest has left.
	Reference string `json:"reference,omitempty"`
	// The stay that it is for. By default the only one, or else the whole booking.
	StayID string `json:"stay_id,omitempty"`
}

// A line of a folio.
type FolioLine struct {
	// In minor units, with all taxes. Charges and refunds are positive; payments and discounts are negative.
	Amount int64 `json:"amount"`
	// The currency of its amounts. Only in the list of a hotel's lines, and from `getFolioLine`.
	Currency string `json:"currency,omitempty"`
	// The night that it is for, or else the hotel's business date when it was posted.
	Date string `json:"date"`
	// The name of the room type, the extra or the tax, or a text in English.
	Description string `json:"description"`
	// The valid invoice that it is on.
	InvoiceID string `json:"invoice_id,omitempty"`
	// A `room_night` has its taxes; tourist taxes have lines of the kind `tax`. Staff posts an `incidental`. A
	// portal or a former system has collected `paid_elsewhere`. A `chargeback` is a dispute that the hotel has lost.
	// A `write_off` changes the balance, but no revenue or tax. Two lines of the kind `share` pass a part of a night
	// or an extra to another payer.
	Kind FolioLineKind `json:"kind"`
	// Of a gift voucher or a tip, which is no revenue.
	Liability Liability `json:"liability,omitempty"`
	// Counts the lines, from 1.
	LineNumber int32 `json:"line_number"`
	// Of the reversal and the copy by which a charge has moved to another payer: the number of the charge's first
	// line.
	MovedFromLineNumber *int32 `json:"moved_from_line_number,omitempty"`
	// `amount` without its taxes.
	NetAmount int64 `json:"net_amount"`
	// Of a tax: whether it is paid at the hotel, outside the reservation's `total`.
	PaidAtHotel *bool `json:"paid_at_hotel,omitempty"`
	// Who pays the charge, or for whom the payment or refund is.
	Payer Payer `json:"payer"`
	// The payment, of a payment, a refund or a chargeback.
	PaymentID string `json:"payment_id,omitempty"`
	// When it was posted.
	PostedAt time.Time `json:"posted_at"`
	// Why staff has posted a discount, a waiver, a write-off or a reversal. Only for staff, and not in the list of a
	// hotel's lines.
	Reason string `json:"reason,omitempty"`
	// Of a discount, a waived fee or a share: its part of each line that it is for. Its `taxes` are those of these
	// parts.
	Reduces []FolioReduction `json:"reduces,omitempty"`
	// The reference with which it was posted.
	Reference string `json:"reference,omitempty"`
	// Of the reversal and the new line by which a discount has followed a change of its charges, or a write-off has
	// shrunk: the number of its first line. A share follows in the same way, and its positive line always has this
	// number.
	ReplacesLineNumber *int32 `json:"replaces_line_number,omitempty"`
	// The reservation. Only in the list of a hotel's lines, and from `getFolioLine`.
	ReservationID string `json:"reservation_id,omitempty"`
	// The number of the line that this one reverses.
	ReversesLineNumber *int32 `json:"reverses_line_number,omitempty"`
	// Of the reversal and the two parts by which a charge was split: the number of the charge's first line.
	SplitFromLineNumber *int32 `json:"split_from_line_number,omitempty"`
	// The stay that it is for; absent if it is for the whole booking.
	StayID string `json:"stay_id,omitempty"`
	// The taxes in `amount`.
	Taxes []FolioTax `json:"taxes"`
	// The expense of a write-off. Only for staff.
	WriteOffKind WriteOffKind `json:"write_off_kind,omitempty"`
}

// A charge that is not on the price list.
type FolioLineCreate struct {
	// With its tax, in minor units.
	Amount int64 `json:"amount"`
	// The text on the folio and on receipts.
	Description string `json:"description"`
	// By default that of the folio's `routing`; for a discount, that of its lines. Naming one needs `billing:write`.
	Payer *Payer `json:"payer,omitempty"`
	// Your own name for the line, such as the number of a check. If you have posted it to this folio before, nothing
	// is posted, and the response is the first line: also after its reversal, and after the guest has left.
	Reference string `json:"reference,omitempty"`
	// The stay that it is for. By default the only one, or else the whole booking.
	StayID string `json:"stay_id,omitempty"`
	// The rate of the tax in `amount`; 0 for none. Otherwise it must be that of a VAT or sales tax in the hotel's
	// `taxes`; one that is due on no night has `"applies_to": "other"`.
	TaxPercent float64 `json:"tax_percent"`
}

// The subject of a line.
type FolioLineKind string

const (
	FolioLineKindRoomNight     FolioLineKind = "room_night"
	FolioLineKindExtra         FolioLineKind = "extra"
	FolioLineKindTax           FolioLineKind = "tax"
	FolioLineKindFee           FolioLineKind = "fee"
	FolioLineKindDiscount      FolioLineKind = "discount"
	FolioLineKindPayment       FolioLineKind = "payment"
	FolioLineKindRefund        FolioLineKind = "refund"
	FolioLineKindIncidental    FolioLineKind = "incidental"
	FolioLineKindPaidElsewhere FolioLineKind = "paid_elsewhere"
	FolioLineKindChargeback    FolioLineKind = "chargeback"
	FolioLineKindWriteOff      FolioLineKind = "write_off"
	FolioLineKindShare         FolioLineKind = "share"
)

// One page of a list.
type FolioLinePage struct {
	// The items of this page.
	Items []FolioLine `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// The part to split off a charge.
type FolioLineSplit struct {
	// In minor units, with its taxes. It must be less than the line's `amount`.
	Amount int64 `json:"amount"`
	// The payer of this part; by default that of the line, but a night or an extra needs another. The rest keeps its
	// payer.
	Payer *Payer `json:"payer,omitempty"`
}

// Charges to move to another payer.
type FolioLinesMove struct {
	// A charge that has moved before can be named by any number that it has had.
	LineNumbers []int32 `json:"line_numbers"`
	// The new payer.
	Payer Payer `json:"payer"`
}

// One payer's part of a folio.
type FolioPayer struct {
	// The sum of the payer's lines; negative if the payer is owed money. A company's payments are on its account,
	// not here.
	Balance Balance `json:"balance"`
	// Who pays.
	Payer Payer `json:"payer"`
}

// The share of one charge in a discount.
type FolioReduction struct {
	// In minor units, with its taxes and with the sign of the discount.
	Amount int64 `json:"amount"`
	// The number of the charge's line.
	LineNumber int32 `json:"line_number"`
}

// The payers of new charges. A `guest` is the guest of the charge's stay; the booker then pays the charges
// without a stay.
type FolioRouting struct {
	// Extras, incidentals, and taxes that are paid at the hotel.
	OtherCharges RoutingPayer `json:"other_charges"`
	// Nights with the taxes in their price. Fees and discounts go to the payer of the nights that they concern.
	RoomCharges RoutingPayer `json:"room_charges"`
}

// The payers of new charges.
type FolioRoutingCreate struct {
	// Whether the charges that are on no valid invoice move to these payers too.
	MoveLines *bool `json:"move_lines,omitempty"`
	// Chosen extras, incidentals, and taxes that are paid at the hotel.
	OtherCharges RoutingPayer `json:"other_charges"`
	// Nights with the taxes in their price, and compulsory charges. Fees and discounts go to the payer of the nights
	// that they concern.
	RoomCharges RoutingPayer `json:"room_charges"`
}

// A tax in a line of a folio.
type FolioTax struct {
	// In minor units, with the sign of the line.
	Amount int64 `json:"amount"`
	// The kind of a tax.
	Kind TaxKind `json:"kind"`
	// The name, as shown to guests.
	Name string `json:"name"`
	// The rate. Absent for a tax with an amount for each person.
	Percent *float64 `json:"percent,omitempty"`
	// The amount on which `percent` is due, in minor units.
	TaxableAmount *int64 `json:"taxable_amount,omitempty"`
}

// An exemption from tourist tax.
type FolioTaxWaiverCreate struct {
	// So many guests of the stay owe no tourist tax, with those of earlier waivers.
	ExemptPersons *int32 `json:"exempt_persons,omitempty"`
	// By default that of the folio's `routing`; for a discount, that of its lines. Naming one needs `billing:write`.
	Payer *Payer `json:"payer,omitempty"`
	// Why they are exempt. Only staff reads it, and it is erased with the guest.
	Reason string `json:"reason"`
	// Your own name for the line, such as the number of a check. If you have posted it to this folio before, nothing
	// is posted, and the response is the first line: also after its reversal, and after the guest has left.
	Reference string `json:"reference,omitempty"`
	// The stay that it is for. By default the only one, or else the whole booking.
	StayID string `json:"stay_id,omitempty"`
}

// How a client can obtain tokens.
type GrantType string

const (
	GrantTypeAuthorizationCode                     GrantType = "authorization_code"
	GrantTypeRefreshToken                          GrantType = "refresh_token"
	GrantTypeClientCredentials                     GrantType = "client_credentials"
	GrantTypeUrnIetfParamsOauthGrantTypeDeviceCode GrantType = "urn:ietf:params:oauth:grant-type:device_code"
)

// A group that is left without a majority, or without a spare replica: one more failure would stop it.
type GroupAtRisk struct {
	// `reservations/0`
	Group string `json:"group"`
	// Voters that could be reached then
	Live int32 `json:"live"`
	// Voters needed for a quorum then
	Needed int32 `json:"needed"`
	// Voters of the group then
	Voters int32 `json:"voters"`
}

// The result of the last check of a group. Small groups are checked daily, and large ones at least every 30 days
type GroupCheck struct {
	// When it ended
	At time.Time `json:"at"`
	// When the next check is due
	NextAt time.Time `json:"next_at"`
	// Skipped checks, with the reason, one line each
	NotChecked []string `json:"not_checked"`
	// Number of rows that were read on a replica. The pause until the next check grows with it
	Rows int64 `json:"rows"`
	// Violated invariants, damaged replicas, and differences between replicas, one line each
	Violations []string `json:"violations"`
}

// A request to recover a group.
type GroupRecover struct {
	// Confirms that entries which this replica does not have are lost permanently: must be true
	AcceptDataLoss bool `json:"accept_data_loss"`
	// Whether to recover from this replica although another one that can be reached has more log entries
	Force *bool `json:"force,omitempty"`
	// The node whose replica becomes the only voter
	On string `json:"on"`
}

// The state of a group.
type GroupState string

const (
	GroupStateHealthy     GroupState = "healthy"
	GroupStateDegraded    GroupState = "degraded"
	GroupStateUnavailable GroupState = "unavailable"
)

// The guest of a new reservation.
type Guest struct {
	// The email address, to which the confirmation and the receipt are sent.
	Email string `json:"email"`
	// The language of mails and documents, a tag of BCP 47 such as `ja` or `en-US`. English without one, and for
	// languages that have no texts. The header `Accept-Language` does not change it.
	Language string `json:"language,omitempty"`
	// The full name, as on the passport.
	Name string `json:"name"`
	// The phone number for the hotel, with country code. It may have an extension: `+1 555 0100 ext. 12`.
	Phone string `json:"phone,omitempty"`
}

// The object after the event.
type GuestEventData struct {
	// The record of a guest, without its details.
	Object EventGuest `json:"object"`
}

// A guest in a list.
type GuestItem struct {
	// Street and number.
	Address string `json:"address,omitempty"`
	// With `in_register`: the date of birth, if the register has it.
	BornOn string `json:"born_on,omitempty"`
	// The city, town or village.
	City string `json:"city,omitempty"`
	// The country of residence (ISO 3166-1 alpha-2).
	Country string `json:"country,omitempty"`
	// With `updated_since`: true if the record was erased, merged, or removed with its last reservation. Delete your
	// copy.
	Deleted *bool `json:"deleted,omitempty"`
	// The email address.
	Email string `json:"email,omitempty"`
	// `gue_…`
	ID string `json:"id"`
	// The guest's language (such as `de` or `pt-PT`).
	Language string `json:"language,omitempty"`
	// With `deleted`: the record that it was merged into.
	MergedIntoID string `json:"merged_into_id,omitempty"`
	// The full name. Absent only if the record is `deleted`.
	Name string `json:"name,omitempty"`
	// The phone number.
	Phone string `json:"phone,omitempty"`
	// The postcode.
	Postcode string `json:"postcode,omitempty"`
	// With `in_register`: the reservation of the person's latest stay.
	ReservationID string `json:"reservation_id,omitempty"`
	// When the record was last changed, or deleted. Absent with `in_register`.
	UpdatedAt *time.Time `json:"updated_at,omitempty"`
}

// One page of a list.
type GuestItemPage struct {
	// The items of this page.
	Items []GuestItem `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// The second record of a guest.
type GuestMerge struct {
	// The record that ends.
	DuplicateID string `json:"duplicate_id"`
}

// A note about a guest.
type GuestNote struct {
	// When it was written.
	At time.Time `json:"at"`
	// The user or client that wrote it.
	By string `json:"by"`
	// Identifies it among the notes about the guest.
	ID string `json:"id"`
	// The note.
	Text string `json:"text"`
}

// One page of a list.
type GuestNotePage struct {
	// The items of this page.
	Items []GuestNote `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// A guest of a hotel. Reservations refer to it, and keep the contact details with which they were made.
type GuestRecord struct {
	// Street and number.
	Address string `json:"address,omitempty"`
	// The city, town or village.
	City string `json:"city,omitempty"`
	// The country of residence (ISO 3166-1 alpha-2).
	Country string `json:"country,omitempty"`
	// The email address. Reservations with it and this name get this guest.
	Email string `json:"email,omitempty"`
	// `gue_…`
	ID string `json:"id"`
	// The guest's language (such as `de` or `pt-PT`).
	Language string `json:"language,omitempty"`
	// The full name.
	Name string `json:"name"`
	// The phone number.
	Phone string `json:"phone,omitempty"`
	// The postcode.
	Postcode string `json:"postcode,omitempty"`
	// When it was last changed.
	UpdatedAt time.Time `json:"updated_at"`
}

// A guest of a hotel. Reservations refer to it, and keep the contact details with which they were made.
type GuestRecordCreate struct {
	// Street and number.
	Address string `json:"address,omitempty"`
	// The city, town or village.
	City string `json:"city,omitempty"`
	// The country of residence (ISO 3166-1 alpha-2).
	Country string `json:"country,omitempty"`
	// The email address. Reservations with it and this name get this guest.
	Email string `json:"email,omitempty"`
	// The guest's language (such as `de` or `pt-PT`).
	Language string `json:"language,omitempty"`
	// The full name.
	Name string `json:"name"`
	// The phone number.
	Phone string `json:"phone,omitempty"`
	// The postcode.
	Postcode string `json:"postcode,omitempty"`
}

// Changes. Absent members are unchanged.
type GuestRecordUpdate struct {
	// Street and number.
	Address *Nullable[string] `json:"address,omitempty"`
	// The city, town or village.
	City *Nullable[string] `json:"city,omitempty"`
	// The country of residence (ISO 3166-1 alpha-2).
	Country *Nullable[string] `json:"country,omitempty"`
	// The email address. Reservations with it and this name get this guest.
	Email *Nullable[string] `json:"email,omitempty"`
	// The guest's language (such as `de` or `pt-PT`).
	Language *Nullable[string] `json:"language,omitempty"`
	// The full name.
	Name *string `json:"name,omitempty"`
	// The phone number.
	Phone *Nullable[string] `json:"phone,omitempty"`
	// The postcode.
	Postcode *Nullable[string] `json:"postcode,omitempty"`
}

// The access token of a guest without an account.
type GuestToken struct {
	// The value for `Authorization: Bearer`. Keep it for as long as the page shows the booking: another token cannot
	// read that.
	AccessToken string `json:"access_token"`
	// Its lifetime in seconds.
	ExpiresIn int64 `json:"expires_in"`
}

// A guest's token to create.
type GuestTokenCreate struct {
	// The hotel at which it books.
	HotelID string `json:"hotel_id"`
}

// Changes to the guest's details. Absent members are unchanged.
type GuestUpdate struct {
	// The country of residence (ISO 3166-1 alpha-2), for statistics; null removes it.
	Country *Nullable[string] `json:"country,omitempty"`
	// The mail address.
	Email *string `json:"email,omitempty"`
	// The language of mails and documents, a tag of BCP 47 such as `ja`.
	Language *string `json:"language,omitempty"`
	// First and last name.
	Name *string `json:"name,omitempty"`
	// The phone number, for the hotel; null removes it.
	Phone *Nullable[string] `json:"phone,omitempty"`
}

// The guests of one stay on one night.
type HeadCount struct {
	// The number of adults.
	Adults int32 `json:"adults"`
	// With infants.
	ChildCount int32 `json:"child_count"`
	// One for each infant, up to the number that the room type has.
	Cots int32 `json:"cots"`
	// Whether it is their last night.
	Departs bool `json:"departs"`
	// Those that were chosen by the night, such as breakfast.
	Extras []HeadCountExtra `json:"extras"`
	// Only with `reservations:read`.
	GuestName string `json:"guest_name,omitempty"`
	// The meals in their rate.
	MealPlan MealPlan `json:"meal_plan,omitempty"`
	// The special requests of the booking. Only with `reservations:read`.
	Requests string `json:"requests,omitempty"`
	// Absent if the stay has no room.
	RoomID string `json:"room_id,omitempty"`
	// The name under which the room was booked.
	RoomTypeName string `json:"room_type_name"`
	// That of the stay.
	Status StayStatus `json:"status"`
	// Only with `reservations:read`.
	StayID string `json:"stay_id,omitempty"`
}

// An extra on one night.
type HeadCountExtra struct {
	// Its name.
	Name string `json:"name"`
	// How many of it.
	Quantity int32 `json:"quantity"`
}

// The people in a hotel on one night.
type HeadCounts struct {
	// One for each stay, whether or not its guests have arrived.
	Stays []HeadCount `json:"stays"`
}

// An entry in the history of a reservation.
type HistoryEntry struct {
	// When it happened.
	At time.Time `json:"at"`
	// Who did it: a user, a client, a guest's session or the bearer of the secret link. Absent if a service or a
	// timer did it.
	By string `json:"by,omitempty"`
	// The name that the hotel keeps for that user.
	ByName string `json:"by_name,omitempty"`
	// The total that the reservation would have had without that agreement.
	ListTotal *Balance `json:"list_total,omitempty"`
	// The email that staff has written.
	SentMessage *ReservationMessage `json:"sent_message,omitempty"`
	// The room, if it happened to one of several, or if a line was posted to one.
	StayID string `json:"stay_id,omitempty"`
	// The text of a note, the reason for an override, or the description of a line.
	Text string `json:"text,omitempty"`
	// The total that staff has agreed.
	Total *Balance `json:"total,omitempty"`
	// The event, as in `timeline` of the reservation; `note` for a note; `message` for an email of staff;
	// `restrictions_overridden`, `price_agreed`, `line_posted`, `line_moved` and `line_split`.
	What string `json:"what"`
}

// One page of a list.
type HistoryEntryPage struct {
	// The items of this page.
	Items []HistoryEntry `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// The next step of a hold.
type HoldStep string

const (
	HoldStepPayment      HoldStep = "payment"
	HoldStepCard         HoldStep = "card"
	HoldStepEmailCode    HoldStep = "email_code"
	HoldStepConfirmation HoldStep = "confirmation"
)

// A hotel.
type Hotel struct {
	// Whether existing reservations keep their totals when an added tax changes. Their prices then fall or rise
	// instead.
	AbsorbsTaxChanges bool `json:"absorbs_tax_changes"`
	// The numbers of the journal's accounts, and the details for DATEV.
	Accounting Accounting `json:"accounting"`
	// The features that the hotel may use although its country requires a certified system, which Auberge is not. In
	// such a country, `cash_payments` and `invoicing` are off without an entry, and turning them on is refused. With
	// one, that is recorded in the security log. A change of the country clears the list. Omitted if it is empty.
	AcknowledgedUncertified []FiscalFeature `json:"acknowledged_uncertified,omitempty"`
	// Whether the hotel can be booked.
	Active bool `json:"active"`
	// Street and number, as far as known.
	Address string `json:"address"`
	// Identifiers such as `wifi` and `pool`, sorted.
	Amenities []string `json:"amenities"`
	// Whether the coordinates are only those of a town nearby. Guests then see no pin and no distance. An import
	// with other coordinates does not keep it.
	ApproximatePosition bool `json:"approximate_position"`
	// The items that staff posts to bills, in the order of their buttons at the desk. Omitted if there are none.
	Articles []Article `json:"articles,omitempty"`
	// The cancellation policies that rate plans can choose by name.
	CancellationPolicies []NamedCancellationRule `json:"cancellation_policies"`
	// The most incidentals of a stay that its saved card is charged, in minor units. Absent: the price of one of its
	// nights.
	CardIncidentalsMaxAmount *int64 `json:"card_incidentals_max_amount,omitempty"`
	// Whether staff can record payments in cash. It starts off in some countries: see `acknowledged_uncertified`.
	CashPayments CashPayments `json:"cash_payments"`
	// The step to which cash is rounded, in minor units: 5 for CHF 0.05. The difference is written off. Absent: cash
	// is not rounded.
	CashStepAmount *int64 `json:"cash_step_amount,omitempty"`
	// When check-in begins, in local time. Cancellation deadlines are counted back from it, and no-shows are
	// recorded from it on.
	CheckInTime string `json:"check_in_time"`
	// When check-out ends, in local time.
	CheckOutTime string `json:"check_out_time"`
	// The name of the city, town or village. Any place is accepted.
	City string `json:"city"`
	// The colour of its pages, mails and documents.
	Colour string `json:"colour,omitempty"`
	// ISO 3166-1 alpha-2.
	Country string `json:"country"`
	// The currency of all its prices (ISO 4217).
	Currency string `json:"currency"`
	// When the business day ends, in local time, before noon. Until then staff can sell the running night, and undo
	// the day's actions.
	DayEndTime string `json:"day_end_time"`
	// Plain text.
	Description string `json:"description"`
	// The address for mails to the hotel.
	Email string `json:"email,omitempty"`
	// The local time at which the emergency list is mailed to `email` each day. Absent: it is not mailed. Setting
	// it, or changing `email` while it is set, needs `reservations:read`. Only its staff is shown it.
	EmergencyListTime string `json:"emergency_list_time,omitempty"`
	// The services that guests can add to a stay, and the compulsory charges.
	Extras []Extra `json:"extras"`
	// The settings of the guest register.
	GuestRegister RegisterSettings `json:"guest_register"`
	// Its id, which follows from the reference.
	ID string `json:"id"`
	// The settings for invoices. Issued invoices do not change with them.
	Invoicing Invoicing `json:"invoicing"`
	// The language of its own texts and of emails to it (such as `de` or `pt-PT`). Bookings by staff have it by
	// default.
	Language string `json:"language,omitempty"`
	// Degrees north.
	Latitude float64 `json:"latitude"`
	// Degrees east.
	Longitude float64 `json:"longitude"`
	// Its own texts for emails to guests, by language. They can contain door codes, so only its staff is shown them.
	MailTexts []MailTexts `json:"mail_texts,omitempty"`
	// Whether cards that staff enters at the desk are flagged as mail or telephone orders (MOTO), which need no 3-D
	// Secure. Stripe's support has to enable that for the account.
	Moto *bool `json:"moto,omitempty"`
	// The name that guests see.
	Name string `json:"name"`
	// The payment methods that it takes beside `cash`, `card_terminal` and `bank_transfer`. Omitted if there are
	// none.
	PaymentMethods []NamedMethod `json:"payment_methods,omitempty"`
	// The payment terms that rate plans can choose by name.
	PaymentTerms []NamedPaymentRule `json:"payment_terms"`
	// The phone number for guests, with country code.
	Phone string `json:"phone,omitempty"`
	// HTTPS URLs of photos. Without photos, pages show a generated picture.
	Photos []string `json:"photos"`
	// The postcode. An import with another city does not keep it.
	Postcode string `json:"postcode,omitempty"`
	// The promotion codes. Omitted if there are none, and without the scope `promotions:read`.
	Promotions []Promotion `json:"promotions,omitempty"`
	// The rating by guests, 0 to 10; 0 without a rating.
	Rating float64 `json:"rating"`
	// Your own reference of the hotel.
	Reference string `json:"reference"`
	// The region or island, by which guests can search. An import with another city does not keep it.
	Region string `json:"region,omitempty"`
	// The room types.
	RoomTypes []HotelRoomType `json:"room_types"`
	// The seasons for which rate plans can have prices. Entries with the same name are periods of one season.
	Seasons []Season `json:"seasons"`
	// 0 (none) to 5.
	Stars int32 `json:"stars"`
	// Only in the response to a change with `dry_run`.
	TaxChange *TaxChangePreview `json:"tax_change,omitempty"`
	// The taxes and service charges in percent: at most 10 on nights, and those for extras and posted charges. The
	// tax of an extra is added if the list lacks it.
	Taxes []TaxRule `json:"taxes"`
	// IANA name. All local dates and deadlines of the hotel are in this time zone.
	TimeZone string `json:"time_zone"`
	// Taxes with an amount for each person and night.
	TouristTaxes []TouristTax `json:"tourist_taxes"`
	// Guests who book at least so many days ahead can pay their deposit within these days, by transfer to the IBAN
	// in `invoicing`. Absent: only staff can agree to a transfer, within 7 days by default.
	TransferDays *int32 `json:"transfer_days,omitempty"`
	// Its texts in other languages, with at most 100,000 characters together.
	Translations []Translation `json:"translations"`
	// The percentage of its rooms on a night that visitors can book with neither a payment nor a card. Absent: the
	// server's setting of this name, 50 by default. Raising it needs a recent sign-in. Only its staff is shown it.
	UnguaranteedRoomsPercent *int32 `json:"unguaranteed_rooms_percent,omitempty"`
	// When it was last changed.
	UpdatedAt time.Time `json:"updated_at"`
	// The VAT id, or another tax number, for invoices and receipts.
	VatID string `json:"vat_id,omitempty"`
	// Whether the fees for cancellations, no-shows, changes and early departures contain the VAT of the nights that
	// they replace. Their amount is the same without it. It applies to the fees that are posted from then on.
	VatOnFees bool `json:"vat_on_fees"`
	// Values of the location that do not fit the coordinates. Omitted if there are none.
	Warnings []HotelWarning `json:"warnings,omitempty"`
	// The origins of its own sites, such as `https://www.inn.example`. Their pages can get a guest's token, and book
	// with it. Omitted if there are none.
	WebsiteOrigins []string `json:"website_origins,omitempty"`
	// Whether nights for which `taxes` has no VAT are meant to have none. Otherwise such nights are a task, and get
	// no automatic invoice.
	WithoutVat *bool `json:"without_vat,omitempty"`
}

// Changes to the calendars of a hotel: at most 5,000 updates.
type HotelCalendarUpdate struct {
	// The room types that change.
	RoomTypes []RoomTypeCalendarUpdate `json:"room_types"`
}

// A client to create for one hotel.
type HotelClientCreate struct {
	// The name that the hotel's logs show for its actions.
	Name string `json:"name"`
	// Its scopes, separated by spaces: `hotel:manage`, any that this includes, `staff:read`, `reservations:write` or
	// `payments:write`.
	Scope string `json:"scope"`
}

// A hotel, with the members of an import line.
type HotelCreate struct {
	// Whether existing reservations keep their totals when an added tax changes. Their prices then fall or rise
	// instead. An import that lacks it keeps the stored value.
	AbsorbsTaxChanges *bool `json:"absorbs_tax_changes,omitempty"`
	// The numbers of the journal's accounts, and the details for DATEV. An import that lacks it keeps the stored
	// value.
	Accounting *Accounting `json:"accounting,omitempty"`
	// The features that the hotel may use although its country requires a certified system, which Auberge is not. In
	// such a country, `cash_payments` and `invoicing` are off without an entry, and turning them on is refused. With
	// one, that is recorded in the security log. A change of the country clears the list. Omitted if it is empty. An
	// import that lacks it keeps the stored value.
	AcknowledgedUncertified []FiscalFeature `json:"acknowledged_uncertified,omitempty"`
	// Whether the hotel can be booked.
	Active *bool `json:"active,omitempty"`
	// Street and number, as far as known.
	Address string `json:"address,omitempty"`
	// Identifiers such as `wifi` and `pool`, sorted.
	Amenities []string `json:"amenities,omitempty"`
	// Whether the coordinates are only those of a town nearby. Guests then see no pin and no distance. An import
	// with other coordinates does not keep it. An import that lacks it keeps the stored value.
	ApproximatePosition *bool `json:"approximate_position,omitempty"`
	// The items that staff posts to bills, in the order of their buttons at the desk. Omitted if there are none. An
	// import that lacks it keeps the stored value.
	Articles []ArticleCreate `json:"articles,omitempty"`
	// The cancellation policies that rate plans can choose by name. An import that lacks it keeps the stored value.
	CancellationPolicies []NamedCancellationRule `json:"cancellation_policies,omitempty"`
	// The most incidentals of a stay that its saved card is charged, in minor units. Absent: the price of one of its
	// nights. An import that lacks it keeps the stored value.
	CardIncidentalsMaxAmount *int64 `json:"card_incidentals_max_amount,omitempty"`
	// Whether staff can record payments in cash. It starts off in some countries: see `acknowledged_uncertified`. An
	// import that lacks it keeps the stored value.
	CashPayments CashPayments `json:"cash_payments,omitempty"`
	// The step to which cash is rounded, in minor units: 5 for CHF 0.05. The difference is written off. Absent: cash
	// is not rounded. An import that lacks it keeps the stored value.
	CashStepAmount *int64 `json:"cash_step_amount,omitempty"`
	// When check-in begins, in local time. Cancellation deadlines are counted back from it, and no-shows are
	// recorded from it on. An import that lacks it keeps the stored value.
	CheckInTime string `json:"check_in_time,omitempty"`
	// When check-out ends, in local time. An import that lacks it keeps the stored value.
	CheckOutTime string `json:"check_out_time,omitempty"`
	// The name of the city, town or village. Any place is accepted.
	City string `json:"city"`
	// The colour of its pages, mails and documents. An import that lacks it keeps the stored value.
	Colour string `json:"colour,omitempty"`
	// ISO 3166-1 alpha-2.
	Country string `json:"country"`
	// The currency of all its prices (ISO 4217).
	Currency string `json:"currency"`
	// When the business day ends, in local time, before noon. Until then staff can sell the running night, and undo
	// the day's actions. An import that lacks it keeps the stored value.
	DayEndTime string `json:"day_end_time,omitempty"`
	// Plain text.
	Description string `json:"description,omitempty"`
	// The address for mails to the hotel.
	Email string `json:"email,omitempty"`
	// The local time at which the emergency list is mailed to `email` each day. Absent: it is not mailed. Setting
	// it, or changing `email` while it is set, needs `reservations:read`. Only its staff is shown it. An import that
	// lacks it keeps the stored value.
	EmergencyListTime string `json:"emergency_list_time,omitempty"`
	// The services that guests can add to a stay, and the compulsory charges. An import that lacks it keeps the
	// stored value.
	Extras []ExtraCreate `json:"extras,omitempty"`
	// The settings of the guest register. An import that lacks it keeps the stored value.
	GuestRegister *RegisterSettings `json:"guest_register,omitempty"`
	// The settings for invoices. Issued invoices do not change with them. An import that lacks it keeps the stored
	// value.
	Invoicing *Invoicing `json:"invoicing,omitempty"`
	// The language of its own texts and of emails to it (such as `de` or `pt-PT`). Bookings by staff have it by
	// default. An import that lacks it keeps the stored value.
	Language string `json:"language,omitempty"`
	// Degrees north.
	Latitude float64 `json:"latitude"`
	// Degrees east.
	Longitude float64 `json:"longitude"`
	// Its own texts for emails to guests, by language. They can contain door codes, so only its staff is shown them.
	// An import that lacks it keeps the stored value.
	MailTexts []MailTexts `json:"mail_texts,omitempty"`
	// Whether cards that staff enters at the desk are flagged as mail or telephone orders (MOTO), which need no 3-D
	// Secure. Stripe's support has to enable that for the account. An import that lacks it keeps the stored value.
	Moto *bool `json:"moto,omitempty"`
	// The name that guests see.
	Name string `json:"name"`
	// The payment methods that it takes beside `cash`, `card_terminal` and `bank_transfer`. Omitted if there are
	// none. An import that lacks it keeps the stored value.
	PaymentMethods []NamedMethod `json:"payment_methods,omitempty"`
	// The payment terms that rate plans can choose by name. An import that lacks it keeps the stored value.
	PaymentTerms []NamedPaymentRule `json:"payment_terms,omitempty"`
	// The phone number for guests, with country code. An import that lacks it keeps the stored value.
	Phone string `json:"phone,omitempty"`
	// HTTPS URLs of photos. Without photos, pages show a generated picture.
	Photos []string `json:"photos,omitempty"`
	// The postcode. An import with another city does not keep it. An import that lacks it keeps the stored value.
	Postcode string `json:"postcode,omitempty"`
	// The promotion codes. Omitted if there are none, and without the scope `promotions:read`. An import that lacks
	// it keeps the stored value.
	Promotions []Promotion `json:"promotions,omitempty"`
	// The rating by guests, 0 to 10; 0 without a rating.
	Rating *float64 `json:"rating,omitempty"`
	// Your own reference of the hotel.
	Reference string `json:"reference"`
	// The region or island, by which guests can search. An import with another city does not keep it. An import that
	// lacks it keeps the stored value.
	Region string `json:"region,omitempty"`
	// The room types.
	RoomTypes []HotelRoomTypeCreate `json:"room_types"`
	// The seasons for which rate plans can have prices. Entries with the same name are periods of one season. An
	// import that lacks it keeps the stored value.
	Seasons []Season `json:"seasons,omitempty"`
	// 0 (none) to 5.
	Stars *int32 `json:"stars,omitempty"`
	// The taxes and service charges in percent: at most 10 on nights, and those for extras and posted charges. The
	// tax of an extra is added if the list lacks it.
	Taxes []TaxRule `json:"taxes,omitempty"`
	// IANA name. All local dates and deadlines of the hotel are in this time zone.
	TimeZone string `json:"time_zone"`
	// Taxes with an amount for each person and night. An import that lacks it keeps the stored value.
	TouristTaxes []TouristTax `json:"tourist_taxes,omitempty"`
	// Guests who book at least so many days ahead can pay their deposit within these days, by transfer to the IBAN
	// in `invoicing`. Absent: only staff can agree to a transfer, within 7 days by default. An import that lacks it
	// keeps the stored value.
	TransferDays *int32 `json:"transfer_days,omitempty"`
	// Its texts in other languages, with at most 100,000 characters together. An import that lacks it keeps the
	// stored value.
	Translations []Translation `json:"translations,omitempty"`
	// The percentage of its rooms on a night that visitors can book with neither a payment nor a card. Absent: the
	// server's setting of this name, 50 by default. Raising it needs a recent sign-in. Only its staff is shown it.
	// An import that lacks it keeps the stored value.
	UnguaranteedRoomsPercent *int32 `json:"unguaranteed_rooms_percent,omitempty"`
	// The VAT id, or another tax number, for invoices and receipts. An import that lacks it keeps the stored value.
	VatID string `json:"vat_id,omitempty"`
	// Whether the fees for cancellations, no-shows, changes and early departures contain the VAT of the nights that
	// they replace. Their amount is the same without it. It applies to the fees that are posted from then on. An
	// import that lacks it keeps the stored value.
	VatOnFees *bool `json:"vat_on_fees,omitempty"`
	// The origins of its own sites, such as `https://www.inn.example`. Their pages can get a guest's token, and book
	// with it. Omitted if there are none. An import that lacks it keeps the stored value.
	WebsiteOrigins []string `json:"website_origins,omitempty"`
	// Whether nights for which `taxes` has no VAT are meant to have none. Otherwise such nights are a task, and get
	// no automatic invoice. An import that lacks it keeps the stored value.
	WithoutVat *bool `json:"without_vat,omitempty"`
}

// The object after the event.
type HotelEventData struct {
	// A hotel, without its details.
	Object EventHotel `json:"object"`
}

// A hotel in a list. If the request has dates, it includes the cheapest offer.
type HotelItem struct {
	// The street and number.
	Address string `json:"address"`
	// The amenities, such as `wifi`, in alphabetical order.
	Amenities []string `json:"amenities"`
	// Whether the coordinates and the distance are only those of a town nearby. If so, show neither a pin nor a
	// distance.
	ApproximatePosition bool `json:"approximate_position"`
	// The cheapest offer. Omitted if the request has no dates.
	CheapestOffer *CheapestOffer `json:"cheapest_offer,omitempty"`
	// The name of the city.
	City string `json:"city"`
	// The id of the city.
	CityID string `json:"city_id"`
	// The country code (ISO 3166-1 alpha-2).
	Country string `json:"country"`
	// Whether this is a fictional hotel for demonstrations.
	Demo bool `json:"demo"`
	// The distance from the centre of its city, in kilometres. With `near` and in `nearby`, from the place that was
	// searched.
	DistanceKm float64 `json:"distance_km"`
	// The lowest price of a night for the requested rooms in the cheapest season, including mandatory taxes.
	FromPrice Money `json:"from_price"`
	// The id.
	ID string `json:"id"`
	// The latitude, in degrees north.
	Latitude float64 `json:"latitude"`
	// The longitude, in degrees east.
	Longitude float64 `json:"longitude"`
	// The name.
	Name string `json:"name"`
	// The photos: paths on this server, and URLs of other servers. In place of its width, a path can have another
	// one.
	Photos []string `json:"photos"`
	// The guests' rating, from 0.1 to 10. Omitted if there is none.
	Rating *float64 `json:"rating,omitempty"`
	// The number of stars, from 0 (unrated) to 5.
	Stars int32 `json:"stars"`
	// The time zone (IANA name).
	TimeZone string `json:"time_zone"`
	// The total of the cheapest offer, including mandatory taxes. Omitted if the request has no dates.
	Total *Money `json:"total,omitempty"`
}

// A page of hotels.
type HotelList struct {
	// The time of the newest change of availability, prices or hotels that this list includes.
	AsOf time.Time `json:"as_of"`
	// The number of hotels on all pages. Omitted if the request has no `count=true`.
	Count *int32 `json:"count,omitempty"`
	// `true` if the region or the radius has more hotels than one search considers: search a smaller area. Otherwise
	// omitted.
	Incomplete *bool `json:"incomplete,omitempty"`
	// The hotels of this page.
	Items []HotelItem `json:"items"`
	// If the city or the radius has no hotels at all: the nearest ones that match, up to 500 km away. Otherwise
	// omitted.
	Nearby []HotelItem `json:"nearby,omitempty"`
	// The cursor of the next page. Null on the last page.
	NextCursor *string `json:"next_cursor"`
	// The city that was searched. Omitted for a region and for `near`.
	SearchedCity *City `json:"searched_city,omitempty"`
	// The region that was searched, if `city` named one.
	SearchedRegion *Destination `json:"searched_region,omitempty"`
}

// A night at a hotel with its lowest price.
type HotelNight struct {
	// The date on which the night begins.
	Date string `json:"date"`
	// Whether a stay can end on this day.
	Departure bool `json:"departure"`
	// The shortest stay of guests who arrive on this day, in nights. Omitted if no stay can begin on it.
	MinStay *int32 `json:"min_stay,omitempty"`
	// The lowest price of this night for the requested rooms, including mandatory taxes. Omitted if not enough rooms
	// of one type are available.
	Price *Money `json:"price,omitempty"`
}

// One page of a list.
type HotelNightPage struct {
	// The items of this page.
	Items []HotelNight `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// A photo that staff has uploaded.
type HotelPhoto struct {
	// A description of the photo, for guests who cannot see it.
	AltText string `json:"alt_text"`
	// The height of the largest file, in pixels.
	Height int32 `json:"height"`
	// Its id.
	ID string `json:"id"`
	// Whether it is the logo of the hotel.
	Logo bool `json:"logo"`
	// The path of the largest file on this server. In place of its width, the path can have another one: it leads to
	// the smallest file that is at least as wide. Up to 400, that is a coarse preview of the middle of the photo.
	Path string `json:"path"`
	// The room type that it shows. Omitted for a photo of the hotel as a whole.
	RoomTypeID string `json:"room_type_id,omitempty"`
	// The width of the largest file, in pixels.
	Width int32 `json:"width"`
}

// A photo to add.
type HotelPhotoCreate struct {
	// A description of the photo, for guests who cannot see it, such as `Terrace with a view of the lake`.
	AltText string `json:"alt_text,omitempty"`
	// A JPEG, PNG or WebP file in base 64 (RFC 4648): at most 25 MB, and at least 480 pixels wide and high. A
	// baseline JPEG can have 210 megapixels, and other files 50.
	Image string `json:"image"`
	// Whether it is the logo for pages, mails and documents. It replaces the earlier logo, and can be as small as 32
	// pixels.
	Logo *bool `json:"logo,omitempty"`
	// The room type that it shows. Without it, it shows the hotel as a whole.
	RoomTypeID string `json:"room_type_id,omitempty"`
}

// One page of a list.
type HotelPhotoPage struct {
	// The items of this page.
	Items []HotelPhoto `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// Changes. Absent members are unchanged.
type HotelPhotoUpdate struct {
	// A description of the photo, for guests who cannot see it.
	AltText *string `json:"alt_text,omitempty"`
	// The place among the photos of the hotel, from 1. Lists show the first photo.
	Position *int32 `json:"position,omitempty"`
	// The room type that it shows; null for the hotel as a whole.
	RoomTypeID *Nullable[string] `json:"room_type_id,omitempty"`
}

// A hotel with its room types and rate plans.
type HotelProfile struct {
	// Whether the hotel can be booked.
	Active bool `json:"active"`
	// The street and number.
	Address string `json:"address"`
	// The amenities, such as `wifi`, in alphabetical order.
	Amenities []string `json:"amenities"`
	// Whether the coordinates and the distance are only those of a town nearby. If so, show neither a pin nor a
	// distance.
	ApproximatePosition bool `json:"approximate_position"`
	// When check-in begins, in local time.
	CheckInTime string `json:"check_in_time"`
	// When check-out ends, in local time.
	CheckOutTime string `json:"check_out_time"`
	// The name of the city.
	City string `json:"city"`
	// The id of the city.
	CityID string `json:"city_id"`
	// The colour of its pages, mails and documents.
	Colour string `json:"colour,omitempty"`
	// The country code (ISO 3166-1 alpha-2).
	Country string `json:"country"`
	// The currency code (ISO 4217) of all prices of this hotel.
	Currency string `json:"currency"`
	// Whether this is a fictional hotel for demonstrations.
	Demo bool `json:"demo"`
	// The description, as plain text.
	Description string `json:"description"`
	// The distance from the centre of the city, in kilometres.
	DistanceKm float64 `json:"distance_km"`
	// The services that guests can add to a stay, and the compulsory charges.
	Extras []Extra `json:"extras"`
	// The id.
	ID string `json:"id"`
	// The language of its own texts (such as `de` or `pt-PT`).
	Language string `json:"language,omitempty"`
	// The latitude, in degrees north.
	Latitude float64 `json:"latitude"`
	// The path of its logo on this server.
	LogoPath string `json:"logo_path,omitempty"`
	// The longitude, in degrees east.
	Longitude float64 `json:"longitude"`
	// The name.
	Name string `json:"name"`
	// The phone number for guests.
	Phone string `json:"phone,omitempty"`
	// The photos: paths on this server, and URLs of other servers. In place of its width, a path can have another
	// one.
	Photos []string `json:"photos"`
	// The postcode.
	Postcode string `json:"postcode,omitempty"`
	// The guests' rating, from 0.1 to 10. Omitted if there is none.
	Rating *float64 `json:"rating,omitempty"`
	// The region or island that the hotel names.
	Region string `json:"region,omitempty"`
	// The room types that can be booked.
	RoomTypes []RoomType `json:"room_types"`
	// The number of stars, from 0 (unrated) to 5.
	Stars int32 `json:"stars"`
	// The mandatory taxes and fees on nights.
	Taxes []TaxRule `json:"taxes"`
	// The time zone (IANA name) of all dates and deadlines of this hotel.
	TimeZone string `json:"time_zone"`
	// The taxes with an amount for each person and night.
	TouristTaxes []TouristTax `json:"tourist_taxes"`
	// Its texts in other languages.
	Translations []Translation `json:"translations"`
	// The VAT id, or another tax number.
	VatID string `json:"vat_id,omitempty"`
}

// A rate plan. In a request, it updates the one with its reference, else with its name.
type HotelRatePlan struct {
	// Whether it is sold.
	Active bool `json:"active"`
	// The price of a room for a night by the number of adults, in minor units: `{"1": 8000, "3": 13000}`. Other
	// numbers pay `amount`, but never less than fewer adults.
	AdultAmounts map[string]int64 `json:"adult_amounts,omitempty"`
	// Whether a price of 0 is meant. Otherwise a rate plan on sale that gets one is refused. It is not stored.
	AllowZeroPrice *bool `json:"allow_zero_price,omitempty"`
	// The price of a room for a night, in minor units. Required without `derived_from`; with it, it follows from the
	// base.
	Amount int64 `json:"amount"`
	// The cancellation terms. Required without `cancellation_policy`; with it, they can only repeat its terms.
	Cancellation CancellationRule `json:"cancellation"`
	// The name of one of the hotel's `cancellation_policies`. The rate plan's `cancellation` follows it.
	CancellationPolicy string `json:"cancellation_policy,omitempty"`
	// The prices of children, the youngest first. Older children pay as adults. Children under 2 are free unless one
	// applies.
	ChildAmounts []ChildAmount `json:"child_amounts,omitempty"`
	// Another rate plan from which this one takes all its prices, in place of `amount` and its adult, child and
	// seasonal prices.
	DerivedFrom *Derivation `json:"derived_from,omitempty"`
	// Whether promotion codes do not lower its prices. Absent: they do.
	ExcludesPromotions *bool `json:"excludes_promotions,omitempty"`
	// Its id. It is derived at creation from the reference or the name, and does not change with them.
	ID string `json:"id"`
	// The most days from booking to arrival.
	MaxAdvanceDays *int32 `json:"max_advance_days,omitempty"`
	// The part of a night's price that is for the meals of each guest, in minor units. Taxes and room revenue depend
	// on it.
	MealAmount *int64 `json:"meal_amount,omitempty"`
	// The meals in the price, if the hotel states them. If a request lacks it, the stored value is kept.
	MealPlan MealPlan `json:"meal_plan,omitempty"`
	// The fewest days from booking to arrival.
	MinAdvanceDays *int32 `json:"min_advance_days,omitempty"`
	// The name that guests see; unique within the room type.
	Name string `json:"name"`
	// Whether only the companies and blocks that name it can book it. Absent: it is public.
	Negotiated *bool `json:"negotiated,omitempty"`
	// The payment terms. Without them and `payment_terms_name`, the total is paid at once; with those, they can only
	// repeat them.
	Payment PaymentRule `json:"payment"`
	// The name of one of the hotel's `payment_terms`. The rate plan's `payment` follows it.
	PaymentTermsName string `json:"payment_terms_name,omitempty"`
	// Your own reference, unique within the room type. Imports find the rate plan by it, else by its name.
	Reference string `json:"reference,omitempty"`
	// All of them apply, in addition to those of the calendar.
	Restrictions []StayRestriction `json:"restrictions,omitempty"`
	// Prices for seasons and weekdays. Of the named seasons that contain a night, that with the shortest period
	// applies, and then that with the fewest weekdays. Without one, the last price whose own dates contain the night
	// applies.
	SeasonalAmounts []SeasonalAmount `json:"seasonal_amounts,omitempty"`
	// Discounts for the length of the stay. That of the longest minimum which a stay reaches applies.
	StayDiscounts []StayDiscount `json:"stay_discounts,omitempty"`
}

// A rate plan. In a request, it updates the one with its reference, else with its name.
type HotelRatePlanCreate struct {
	// Whether it is sold.
	Active *bool `json:"active,omitempty"`
	// The price of a room for a night by the number of adults, in minor units: `{"1": 8000, "3": 13000}`. Other
	// numbers pay `amount`, but never less than fewer adults. An import that lacks it keeps the stored value.
	AdultAmounts map[string]int64 `json:"adult_amounts,omitempty"`
	// Whether a price of 0 is meant. Otherwise a rate plan on sale that gets one is refused. It is not stored.
	AllowZeroPrice *bool `json:"allow_zero_price,omitempty"`
	// The price of a room for a night, in minor units. Required without `derived_from`; with it, it follows from the
	// base.
	Amount *int64 `json:"amount,omitempty"`
	// The cancellation terms. Required without `cancellation_policy`; with it, they can only repeat its terms.
	Cancellation *CancellationRule `json:"cancellation,omitempty"`
	// The name of one of the hotel's `cancellation_policies`. The rate plan's `cancellation` follows it.
	CancellationPolicy string `json:"cancellation_policy,omitempty"`
	// The prices of children, the youngest first. Older children pay as adults. Children under 2 are free unless one
	// applies. An import that lacks it keeps the stored value.
	ChildAmounts []ChildAmount `json:"child_amounts,omitempty"`
	// Another rate plan from which this one takes all its prices, in place of `amount` and its adult, child and
	// seasonal prices.
	DerivedFrom *Derivation `json:"derived_from,omitempty"`
	// Whether promotion codes do not lower its prices. Absent: they do. An import that lacks it keeps the stored
	// value.
	ExcludesPromotions *bool `json:"excludes_promotions,omitempty"`
	// The most days from booking to arrival. An import that lacks it keeps the stored value.
	MaxAdvanceDays *int32 `json:"max_advance_days,omitempty"`
	// The part of a night's price that is for the meals of each guest, in minor units. Taxes and room revenue depend
	// on it.
	MealAmount *int64 `json:"meal_amount,omitempty"`
	// The meals in the price, if the hotel states them. If a request lacks it, the stored value is kept.
	MealPlan MealPlan `json:"meal_plan,omitempty"`
	// The fewest days from booking to arrival. An import that lacks it keeps the stored value.
	MinAdvanceDays *int32 `json:"min_advance_days,omitempty"`
	// The name that guests see; unique within the room type.
	Name string `json:"name"`
	// Whether only the companies and blocks that name it can book it. Absent: it is public. An import that lacks it
	// keeps the stored value.
	Negotiated *bool `json:"negotiated,omitempty"`
	// The payment terms. Without them and `payment_terms_name`, the total is paid at once; with those, they can only
	// repeat them. An import that lacks it keeps the stored value.
	Payment *PaymentRule `json:"payment,omitempty"`
	// The name of one of the hotel's `payment_terms`. The rate plan's `payment` follows it. An import that lacks it
	// keeps the stored value.
	PaymentTermsName string `json:"payment_terms_name,omitempty"`
	// Your own reference, unique within the room type. Imports find the rate plan by it, else by its name.
	Reference string `json:"reference,omitempty"`
	// All of them apply, in addition to those of the calendar. An import that lacks it keeps the stored value.
	Restrictions []StayRestriction `json:"restrictions,omitempty"`
	// Prices for seasons and weekdays. Of the named seasons that contain a night, that with the shortest period
	// applies, and then that with the fewest weekdays. Without one, the last price whose own dates contain the night
	// applies. An import that lacks it keeps the stored value.
	SeasonalAmounts []SeasonalAmount `json:"seasonal_amounts,omitempty"`
	// Discounts for the length of the stay. That of the longest minimum which a stay reaches applies. An import that
	// lacks it keeps the stored value.
	StayDiscounts []StayDiscount `json:"stay_discounts,omitempty"`
}

// One page of a list.
type HotelRatePlanPage struct {
	// The items of this page.
	Items []HotelRatePlan `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// Changes. Absent members are unchanged.
type HotelRatePlanUpdate struct {
	// Whether it is sold.
	Active *bool `json:"active,omitempty"`
	// The price of a room for a night by the number of adults, in minor units: `{"1": 8000, "3": 13000}`. Other
	// numbers pay `amount`, but never less than fewer adults.
	AdultAmounts *map[string]*int64 `json:"adult_amounts,omitempty"`
	// Whether a price of 0 is meant. Otherwise a rate plan on sale that gets one is refused. It is not stored.
	AllowZeroPrice *bool `json:"allow_zero_price,omitempty"`
	// The price of a room for a night, in minor units. Required without `derived_from`; with it, it follows from the
	// base.
	Amount *Nullable[int64] `json:"amount,omitempty"`
	// The cancellation terms. Required without `cancellation_policy`; with it, they can only repeat its terms.
	Cancellation *Nullable[CancellationRuleUpdate] `json:"cancellation,omitempty"`
	// The name of one of the hotel's `cancellation_policies`. The rate plan's `cancellation` follows it.
	CancellationPolicy *Nullable[string] `json:"cancellation_policy,omitempty"`
	// The prices of children, the youngest first. Older children pay as adults. Children under 2 are free unless one
	// applies.
	ChildAmounts *[]ChildAmount `json:"child_amounts,omitempty"`
	// Another rate plan from which this one takes all its prices, in place of `amount` and its adult, child and
	// seasonal prices.
	DerivedFrom *Nullable[DerivationUpdate] `json:"derived_from,omitempty"`
	// Whether promotion codes do not lower its prices. Absent: they do.
	ExcludesPromotions *bool `json:"excludes_promotions,omitempty"`
	// The most days from booking to arrival.
	MaxAdvanceDays *Nullable[int32] `json:"max_advance_days,omitempty"`
	// The part of a night's price that is for the meals of each guest, in minor units. Taxes and room revenue depend
	// on it.
	MealAmount *int64 `json:"meal_amount,omitempty"`
	// The meals in the price, if the hotel states them. If a request lacks it, the stored value is kept.
	MealPlan *Nullable[MealPlan] `json:"meal_plan,omitempty"`
	// The fewest days from booking to arrival.
	MinAdvanceDays *int32 `json:"min_advance_days,omitempty"`
	// The name that guests see; unique within the room type.
	Name *string `json:"name,omitempty"`
	// Whether only the companies and blocks that name it can book it. Absent: it is public.
	Negotiated *bool `json:"negotiated,omitempty"`
	// The payment terms. Without them and `payment_terms_name`, the total is paid at once; with those, they can only
	// repeat them.
	Payment *Nullable[PaymentRuleUpdate] `json:"payment,omitempty"`
	// The name of one of the hotel's `payment_terms`. The rate plan's `payment` follows it.
	PaymentTermsName *Nullable[string] `json:"payment_terms_name,omitempty"`
	// Your own reference, unique within the room type. Imports find the rate plan by it, else by its name.
	Reference *Nullable[string] `json:"reference,omitempty"`
	// All of them apply, in addition to those of the calendar.
	Restrictions *[]StayRestriction `json:"restrictions,omitempty"`
	// Prices for seasons and weekdays. Of the named seasons that contain a night, that with the shortest period
	// applies, and then that with the fewest weekdays. Without one, the last price whose own dates contain the night
	// applies.
	SeasonalAmounts *[]SeasonalAmount `json:"seasonal_amounts,omitempty"`
	// Discounts for the length of the stay. That of the longest minimum which a stay reaches applies.
	StayDiscounts *[]StayDiscount `json:"stay_discounts,omitempty"`
}

// A room type. In an import, it updates the one with its reference, else with its name.
type HotelRoomType struct {
	// Whether it is sold.
	Active bool `json:"active"`
	// Identifiers such as `balcony`, sorted.
	Amenities []string `json:"amenities,omitempty"`
	// One entry for each bed, sorted.
	Beds []Bed `json:"beds,omitempty"`
	// So many children under 2 in a room do not count towards `sleeps`.
	Cots int32 `json:"cots"`
	// Plain text.
	Description string `json:"description,omitempty"`
	// Its id. It is derived at creation from the reference or the name, and does not change with them.
	ID string `json:"id"`
	// The number of rooms by which a night can be oversold, by guests and staff alike. Lowering it cancels no
	// booking.
	MaxOverbooking int32 `json:"max_overbooking"`
	// The name that guests see; unique within the hotel.
	Name string `json:"name"`
	// HTTPS URLs of photos. Guests also get the paths of uploaded photos, which come first.
	Photos []string `json:"photos,omitempty"`
	// The rate plans. Stored ones that a request lacks go off sale.
	RatePlans []HotelRatePlan `json:"rate_plans"`
	// Your own reference, unique within the hotel. Imports find the room type by it, else by its name.
	Reference string `json:"reference,omitempty"`
	// The number of rooms on nights without a calendar entry.
	Rooms int32 `json:"rooms"`
	// Price factors by month and weekday.
	Season SeasonFactors `json:"season"`
	// The floor area in square metres. In a request, 0 removes it.
	SizeM2 *int32 `json:"size_m2,omitempty"`
	// The maximum number of guests in one room.
	Sleeps int32 `json:"sleeps"`
}

// A room type. In an import, it updates the one with its reference, else with its name.
type HotelRoomTypeCreate struct {
	// Whether it is sold.
	Active *bool `json:"active,omitempty"`
	// Identifiers such as `balcony`, sorted. An import that lacks it keeps the stored value.
	Amenities []string `json:"amenities,omitempty"`
	// One entry for each bed, sorted. An import that lacks it keeps the stored value.
	Beds []Bed `json:"beds,omitempty"`
	// So many children under 2 in a room do not count towards `sleeps`. An import that lacks it keeps the stored
	// value.
	Cots *int32 `json:"cots,omitempty"`
	// Plain text. An import that lacks it keeps the stored value.
	Description string `json:"description,omitempty"`
	// The number of rooms by which a night can be oversold, by guests and staff alike. Lowering it cancels no
	// booking. An import that lacks it keeps the stored value.
	MaxOverbooking *int32 `json:"max_overbooking,omitempty"`
	// The name that guests see; unique within the hotel.
	Name string `json:"name"`
	// HTTPS URLs of photos. Guests also get the paths of uploaded photos, which come first. An import that lacks it
	// keeps the stored value.
	Photos []string `json:"photos,omitempty"`
	// The rate plans. Stored ones that a request lacks go off sale.
	RatePlans []HotelRatePlanCreate `json:"rate_plans"`
	// Your own reference, unique within the hotel. Imports find the room type by it, else by its name.
	Reference string `json:"reference,omitempty"`
	// The number of rooms on nights without a calendar entry.
	Rooms int32 `json:"rooms"`
	// Price factors by month and weekday. An import that lacks it keeps the stored value.
	Season *SeasonFactors `json:"season,omitempty"`
	// The floor area in square metres. In a request, 0 removes it. An import that lacks it keeps the stored value.
	SizeM2 *int32 `json:"size_m2,omitempty"`
	// The maximum number of guests in one room.
	Sleeps int32 `json:"sleeps"`
}

// One page of a list.
type HotelRoomTypePage struct {
	// The items of this page.
	Items []HotelRoomType `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// Changes. Absent members are unchanged.
type HotelRoomTypeUpdate struct {
	// Whether it is sold.
	Active *bool `json:"active,omitempty"`
	// Identifiers such as `balcony`, sorted.
	Amenities *[]string `json:"amenities,omitempty"`
	// One entry for each bed, sorted.
	Beds *[]Bed `json:"beds,omitempty"`
	// So many children under 2 in a room do not count towards `sleeps`.
	Cots *int32 `json:"cots,omitempty"`
	// Plain text.
	Description *string `json:"description,omitempty"`
	// The number of rooms by which a night can be oversold, by guests and staff alike. Lowering it cancels no
	// booking.
	MaxOverbooking *int32 `json:"max_overbooking,omitempty"`
	// The name that guests see; unique within the hotel.
	Name *string `json:"name,omitempty"`
	// HTTPS URLs of photos. Guests also get the paths of uploaded photos, which come first.
	Photos *[]string `json:"photos,omitempty"`
	// The rate plans. Stored ones that a request lacks go off sale.
	RatePlans *[]HotelRatePlanCreate `json:"rate_plans,omitempty"`
	// Your own reference, unique within the hotel. Imports find the room type by it, else by its name.
	Reference *Nullable[string] `json:"reference,omitempty"`
	// The number of rooms on nights without a calendar entry.
	Rooms *int32 `json:"rooms,omitempty"`
	// Price factors by month and weekday.
	Season *Nullable[SeasonFactorsUpdate] `json:"season,omitempty"`
	// The floor area in square metres. In a request, 0 removes it.
	SizeM2 *Nullable[int32] `json:"size_m2,omitempty"`
	// The maximum number of guests in one room.
	Sleeps *int32 `json:"sleeps,omitempty"`
}

// The order of a list of hotels.
type HotelSort string

const (
	HotelSortRecommended HotelSort = "recommended"
	HotelSortPrice       HotelSort = "price"
	HotelSortRating      HotelSort = "rating"
	HotelSortDistance    HotelSort = "distance"
)

// One room of a reservation, in a list of the hotel. The members after `guest_name` need `reservations:read`.
type HotelStay struct {
	// The balance of the whole reservation.
	Balance *Balance `json:"balance,omitempty"`
	// The date of its first night.
	CheckIn string `json:"check_in,omitempty"`
	// The day on which its guests leave, or have left.
	CheckOut string `json:"check_out,omitempty"`
	// The record of that guest.
	GuestID string `json:"guest_id,omitempty"`
	// Who sleeps there, or else the guest who has booked.
	GuestName string `json:"guest_name"`
	// The number of guests, with the children.
	Guests *int32 `json:"guests,omitempty"`
	// `sty_…`
	ID string `json:"id"`
	// The reservation.
	ReservationID string `json:"reservation_id"`
	// The numbered room.
	RoomID string `json:"room_id,omitempty"`
	// The number on the door, on the date of the list. Absent if the stay has no room.
	RoomNumber string `json:"room_number,omitempty"`
	// The type of the room.
	RoomTypeID string `json:"room_type_id,omitempty"`
	// Its own status.
	Status StayStatus `json:"status"`
}

// One page of a list.
type HotelStayPage struct {
	// The items of this page.
	Items []HotelStay `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// A hotel without its settings.
type HotelSummary struct {
	// Whether it can be booked.
	Active bool `json:"active"`
	// The city, town or village.
	City string `json:"city"`
	// ISO 3166-1 alpha-2.
	Country string `json:"country"`
	// The currency of its prices (ISO 4217).
	Currency string `json:"currency"`
	// `htl_…`
	ID string `json:"id"`
	// Its name.
	Name string `json:"name"`
	// Its key in imports.
	Reference string `json:"reference"`
	// The IANA time zone of its dates.
	TimeZone string `json:"time_zone"`
	// When it or one of its room types, rate plans, extras or promotion codes was last changed.
	UpdatedAt time.Time `json:"updated_at"`
}

// One page of a list.
type HotelSummaryPage struct {
	// The items of this page.
	Items []HotelSummary `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// Changes. Absent members are unchanged.
type HotelUpdate struct {
	// Whether existing reservations keep their totals when an added tax changes. Their prices then fall or rise
	// instead.
	AbsorbsTaxChanges *bool `json:"absorbs_tax_changes,omitempty"`
	// The numbers of the journal's accounts, and the details for DATEV.
	Accounting *Nullable[AccountingUpdate] `json:"accounting,omitempty"`
	// The features that the hotel may use although its country requires a certified system, which Auberge is not. In
	// such a country, `cash_payments` and `invoicing` are off without an entry, and turning them on is refused. With
	// one, that is recorded in the security log. A change of the country clears the list. Omitted if it is empty.
	AcknowledgedUncertified *[]FiscalFeature `json:"acknowledged_uncertified,omitempty"`
	// Whether the hotel can be booked.
	Active *bool `json:"active,omitempty"`
	// Street and number, as far as known.
	Address *string `json:"address,omitempty"`
	// Identifiers such as `wifi` and `pool`, sorted.
	Amenities *[]string `json:"amenities,omitempty"`
	// Whether the coordinates are only those of a town nearby. Guests then see no pin and no distance. An import
	// with other coordinates does not keep it.
	ApproximatePosition *bool `json:"approximate_position,omitempty"`
	// The items that staff posts to bills, in the order of their buttons at the desk. Omitted if there are none.
	Articles *[]ArticleCreate `json:"articles,omitempty"`
	// The cancellation policies that rate plans can choose by name.
	CancellationPolicies *[]NamedCancellationRule `json:"cancellation_policies,omitempty"`
	// The most incidentals of a stay that its saved card is charged, in minor units. Absent: the price of one of its
	// nights.
	CardIncidentalsMaxAmount *Nullable[int64] `json:"card_incidentals_max_amount,omitempty"`
	// Whether staff can record payments in cash. It starts off in some countries: see `acknowledged_uncertified`.
	CashPayments *CashPayments `json:"cash_payments,omitempty"`
	// The step to which cash is rounded, in minor units: 5 for CHF 0.05. The difference is written off. Absent: cash
	// is not rounded.
	CashStepAmount *Nullable[int64] `json:"cash_step_amount,omitempty"`
	// When check-in begins, in local time. Cancellation deadlines are counted back from it, and no-shows are
	// recorded from it on.
	CheckInTime *string `json:"check_in_time,omitempty"`
	// When check-out ends, in local time.
	CheckOutTime *string `json:"check_out_time,omitempty"`
	// The name of the city, town or village. Any place is accepted.
	City *string `json:"city,omitempty"`
	// The colour of its pages, mails and documents.
	Colour *Nullable[string] `json:"colour,omitempty"`
	// ISO 3166-1 alpha-2.
	Country *string `json:"country,omitempty"`
	// When the business day ends, in local time, before noon. Until then staff can sell the running night, and undo
	// the day's actions.
	DayEndTime *string `json:"day_end_time,omitempty"`
	// Plain text.
	Description *string `json:"description,omitempty"`
	// The address for mails to the hotel.
	Email *Nullable[string] `json:"email,omitempty"`
	// The local time at which the emergency list is mailed to `email` each day. Absent: it is not mailed. Setting
	// it, or changing `email` while it is set, needs `reservations:read`. Only its staff is shown it.
	EmergencyListTime *Nullable[string] `json:"emergency_list_time,omitempty"`
	// The services that guests can add to a stay, and the compulsory charges.
	Extras *[]ExtraCreate `json:"extras,omitempty"`
	// The settings of the guest register.
	GuestRegister *Nullable[RegisterSettingsUpdate] `json:"guest_register,omitempty"`
	// The settings for invoices. Issued invoices do not change with them.
	Invoicing *Nullable[InvoicingUpdate] `json:"invoicing,omitempty"`
	// The language of its own texts and of emails to it (such as `de` or `pt-PT`). Bookings by staff have it by
	// default.
	Language *Nullable[string] `json:"language,omitempty"`
	// Degrees north.
	Latitude *float64 `json:"latitude,omitempty"`
	// Degrees east.
	Longitude *float64 `json:"longitude,omitempty"`
	// Its own texts for emails to guests, by language. They can contain door codes, so only its staff is shown them.
	MailTexts *[]MailTexts `json:"mail_texts,omitempty"`
	// Whether cards that staff enters at the desk are flagged as mail or telephone orders (MOTO), which need no 3-D
	// Secure. Stripe's support has to enable that for the account.
	Moto *bool `json:"moto,omitempty"`
	// The name that guests see.
	Name *string `json:"name,omitempty"`
	// The payment methods that it takes beside `cash`, `card_terminal` and `bank_transfer`. Omitted if there are
	// none.
	PaymentMethods *[]NamedMethod `json:"payment_methods,omitempty"`
	// The payment terms that rate plans can choose by name.
	PaymentTerms *[]NamedPaymentRule `json:"payment_terms,omitempty"`
	// The phone number for guests, with country code.
	Phone *Nullable[string] `json:"phone,omitempty"`
	// HTTPS URLs of photos. Without photos, pages show a generated picture.
	Photos *[]string `json:"photos,omitempty"`
	// The postcode. An import with another city does not keep it.
	Postcode *Nullable[string] `json:"postcode,omitempty"`
	// The promotion codes. Omitted if there are none, and without the scope `promotions:read`.
	Promotions *[]Promotion `json:"promotions,omitempty"`
	// The region or island, by which guests can search. An import with another city does not keep it.
	Region *Nullable[string] `json:"region,omitempty"`
	// The seasons for which rate plans can have prices. Entries with the same name are periods of one season.
	Seasons *[]Season `json:"seasons,omitempty"`
	// 0 (none) to 5.
	Stars *int32 `json:"stars,omitempty"`
	// The taxes and service charges in percent: at most 10 on nights, and those for extras and posted charges. The
	// tax of an extra is added if the list lacks it.
	Taxes *[]TaxRule `json:"taxes,omitempty"`
	// IANA name. All local dates and deadlines of the hotel are in this time zone.
	TimeZone *string `json:"time_zone,omitempty"`
	// Taxes with an amount for each person and night.
	TouristTaxes *[]TouristTax `json:"tourist_taxes,omitempty"`
	// Guests who book at least so many days ahead can pay their deposit within these days, by transfer to the IBAN
	// in `invoicing`. Absent: only staff can agree to a transfer, within 7 days by default.
	TransferDays *Nullable[int32] `json:"transfer_days,omitempty"`
	// Its texts in other languages, with at most 100,000 characters together.
	Translations *[]Translation `json:"translations,omitempty"`
	// The percentage of its rooms on a night that visitors can book with neither a payment nor a card. Absent: the
	// server's setting of this name, 50 by default. Raising it needs a recent sign-in. Only its staff is shown it.
	UnguaranteedRoomsPercent *Nullable[int32] `json:"unguaranteed_rooms_percent,omitempty"`
	// The VAT id, or another tax number, for invoices and receipts.
	VatID *Nullable[string] `json:"vat_id,omitempty"`
	// Whether the fees for cancellations, no-shows, changes and early departures contain the VAT of the nights that
	// they replace. Their amount is the same without it. It applies to the fees that are posted from then on.
	VatOnFees *bool `json:"vat_on_fees,omitempty"`
	// The origins of its own sites, such as `https://www.inn.example`. Their pages can get a guest's token, and book
	// with it. Omitted if there are none.
	WebsiteOrigins *[]string `json:"website_origins,omitempty"`
	// Whether nights for which `taxes` has no VAT are meant to have none. Otherwise such nights are a task, and get
	// no automatic invoice.
	WithoutVat *bool `json:"without_vat,omitempty"`
}

// A value that was accepted, but is probably wrong.
type HotelWarning struct {
	// Why the value is doubtful.
	Detail string `json:"detail"`
	// A JSON pointer to the member: `/city`, `/country` or `/time_zone`.
	Pointer string `json:"pointer"`
}

// A passport or a similar document.
type IdentityDocument struct {
	// The country that has issued it (ISO 3166-1 alpha-2).
	Country string `json:"country,omitempty"`
	// The place where it was issued.
	IssuePlace string `json:"issue_place,omitempty"`
	// The kind of an identity document.
	Kind IdentityDocumentKind `json:"kind"`
	// Its number. Without `desk:write` or `exports:read` at the hotel, or without a recent sign-in, it is read as
	// `***` and at most its last three characters. Sending that back keeps the stored number.
	Number string `json:"number"`
	// The serial number of a Spanish card (número de soporte). It is masked like `number`.
	SupportNumber string `json:"support_number,omitempty"`
}

// The kind of an identity document.
type IdentityDocumentKind string

const (
	IdentityDocumentKindPassport        IdentityDocumentKind = "passport"
	IdentityDocumentKindIdCard          IdentityDocumentKind = "id_card"
	IdentityDocumentKindResidencePermit IdentityDocumentKind = "residence_permit"
	IdentityDocumentKindDrivingLicence  IdentityDocumentKind = "driving_licence"
	IdentityDocumentKindOther           IdentityDocumentKind = "other"
)

// An invalid field.
type ImportFault struct {
	// The name of the fault, for programs: `missing`, `too-long`.
	Code string `json:"code"`
	// Why the value is invalid.
	Detail string `json:"detail"`
	// A JSON pointer into the item.
	Pointer string `json:"pointer"`
}

// Why an item failed: the problem that a request for it alone would have returned.
type ImportProblem struct {
	// The details of this occurrence.
	Detail string `json:"detail,omitempty"`
	// The invalid fields.
	Errors []ImportFault `json:"errors"`
	// The HTTP status.
	Status int32 `json:"status"`
	// The type of problem in few words.
	Title string `json:"title"`
	// The type of problem, as a relative URI.
	Type string `json:"type"`
}

// The result of an item.
type ImportResult struct {
	// The hotel's id, if the item could be read.
	HotelID string `json:"hotel_id,omitempty"`
	// The number of the item, from 1: its position in the array, or its line.
	Line int32 `json:"line"`
	// Why it failed.
	Problem *ImportProblem `json:"problem,omitempty"`
	// The hotel's reference, if the item could be read.
	Reference string `json:"reference,omitempty"`
	// The outcome.
	Status ImportStatus `json:"status"`
	// Values of the location that do not fit the coordinates. They do not make the item fail. Omitted if there are
	// none.
	Warnings []HotelWarning `json:"warnings,omitempty"`
}

// The results of all items.
type ImportResults struct {
	// How many hotels were created.
	Created int32 `json:"created"`
	// How many items failed.
	Failed int32 `json:"failed"`
	// In the order of the request, without empty lines.
	Items []ImportResult `json:"items"`
	// How many hotels were already as described.
	Unchanged int32 `json:"unchanged"`
	// How many hotels were updated.
	Updated int32 `json:"updated"`
}

// The outcome of an item.
type ImportStatus string

const (
	ImportStatusCreated   ImportStatus = "created"
	ImportStatusUpdated   ImportStatus = "updated"
	ImportStatusUnchanged ImportStatus = "unchanged"
	ImportStatusFailed    ImportStatus = "failed"
)

// A rule of a rate plan that amounts by night cannot express.
type InexpressibleRule struct {
	// The rule that the amounts are without.
	Kind InexpressibleRuleKind `json:"kind"`
	// The rate plan.
	RatePlanID string `json:"rate_plan_id"`
	// The room type.
	RoomTypeID string `json:"room_type_id"`
}

// Discounts for the length of the stay, prices of children, taxes that are added in percent or for each person,
// or compulsory charges.
type InexpressibleRuleKind string

const (
	InexpressibleRuleKindStayDiscounts     InexpressibleRuleKind = "stay_discounts"
	InexpressibleRuleKindChildAmounts      InexpressibleRuleKind = "child_amounts"
	InexpressibleRuleKindAddedTaxes        InexpressibleRuleKind = "added_taxes"
	InexpressibleRuleKindTouristTaxes      InexpressibleRuleKind = "tourist_taxes"
	InexpressibleRuleKindCompulsoryCharges InexpressibleRuleKind = "compulsory_charges"
)

// An invitation to the staff of a hotel.
type Invitation struct {
	// The email address
	Email string `json:"email"`
	// When the invitation expires
	ExpiresAt time.Time `json:"expires_at"`
	// The role that it gives
	Role StaffRole `json:"role"`
}

// An invitation to send.
type InvitationCreate struct {
	// The email address
	Email string `json:"email"`
	// The role that it gives
	Role StaffRole `json:"role"`
}

// An invoice, or the credit note that cancels one. Only `open` and `credit_note_id` ever change.
type Invoice struct {
	// Absent if it is `simplified`, and once its retention period is over.
	Buyer *Buyer `json:"buyer,omitempty"`
	// The user or client that issued it; absent if it was issued automatically.
	By string `json:"by,omitempty"`
	// Of a credit note: the invoice that it cancels.
	CancelsID string `json:"cancels_id,omitempty"`
	// The company whose account it is on.
	CompanyID string `json:"company_id,omitempty"`
	// Of an invoice: the credit note that has cancelled it.
	CreditNoteID string `json:"credit_note_id,omitempty"`
	// The date by which it is to be paid.
	DueOn string `json:"due_on"`
	// The numbers of its charges on the folio. For a company it is empty: each folio line names its invoice.
	FolioLineNumbers []int64 `json:"folio_line_numbers"`
	// Whether it is available as XML: it is not `simplified`, and the hotel had a `vat_id`.
	HasXml bool `json:"has_xml"`
	// SHA-256 of its content with `previous_hash`, in hexadecimal.
	Hash string `json:"hash"`
	// `inv_…`
	ID string `json:"id"`
	// Of a company's invoice: whether charges of the requested dates were left for another invoice, because this one
	// was full.
	Incomplete *bool `json:"incomplete,omitempty"`
	// The local date of its issue.
	IssuedOn string `json:"issued_on"`
	// A `credit_note` has the amounts of the invoice that it cancels, with the same sign.
	Kind InvoiceKind `json:"kind"`
	// Equal charges share a line.
	Lines []InvoiceLine `json:"lines"`
	// Consecutive for each hotel, with its prefix. After a restore, a new series begins. Tests have a series of
	// their own, which begins with `TEST-`.
	Number string `json:"number"`
	// The part that is still to be paid.
	Open Money `json:"open"`
	// The part that was paid when it was issued.
	Paid Money `json:"paid"`
	// The payer of its charges.
	Payer Payer `json:"payer"`
	// The payments that make up `paid`, by date.
	Payments []InvoicePayment `json:"payments"`
	// The `hash` of the hotel's previous document; zeros for the first.
	PreviousHash string `json:"previous_hash"`
	// The reservation; absent on the invoice of a company.
	ReservationID string `json:"reservation_id,omitempty"`
	// The part of `total` that is too small to be charged, such as 5 fils. Otherwise the net amounts and the VAT add
	// up to `total`.
	Rounding Balance `json:"rounding"`
	// Whether it names no buyer. Issue an invoice for its charges to replace it with a full one.
	Simplified bool `json:"simplified"`
	// `false` for a plain bill, whose PDF states no VAT, and whose number is of a series of its own.
	TaxDocument bool `json:"tax_document"`
	// Whether it is marked as a test. Tests have their own series of numbers.
	Test bool `json:"test"`
	// The sum of its charges on the folio.
	Total Money `json:"total"`
	// When it was issued or imported, or last changed.
	UpdatedAt time.Time `json:"updated_at"`
	// One for each rate.
	Vat []InvoiceVat `json:"vat"`
	// The part that was written off when it was issued.
	WrittenOff Money `json:"written_off"`
}

// Who receives the invoice. Receipts show it too.
type InvoiceAddress struct {
	// Street, city and country, on one line or several.
	Address string `json:"address"`
	// The company or person.
	Name string `json:"name"`
	// The VAT identification number.
	VatID string `json:"vat_id,omitempty"`
}

// Changes. Absent members are unchanged.
type InvoiceAddressUpdate struct {
	// Street, city and country, on one line or several.
	Address *string `json:"address,omitempty"`
	// The company or person.
	Name *string `json:"name,omitempty"`
	// The VAT identification number.
	VatID *Nullable[string] `json:"vat_id,omitempty"`
}

// An invoice to issue.
type InvoiceCreate struct {
	// The company or person that it is addressed to. Without one it is `simplified`, up to the limit of the hotel's
	// country.
	Buyer *Buyer `json:"buyer,omitempty"`
	// The language of the document, such as `de` or `pt-PT`; by default the guest's.
	Language string `json:"language,omitempty"`
	// The numbers of charges on the folio; by default all of the payer that are on no valid invoice.
	LineNumbers []int32 `json:"line_numbers,omitempty"`
	// The booker or a guest, whose charges it has; by default the payer of the `line_numbers`, or else the booker.
	// The charges of a company are invoiced on its account.
	Payer *Payer `json:"payer,omitempty"`
	// The days until the rest is due; by default 0, or the hotel's `payment_days` for a buyer with a `vat_id`. With
	// 0, it stays the guest's balance: the saved card is charged on schedule, and check-out warns of it.
	PaymentDays *int32 `json:"payment_days,omitempty"`
	// Issues a plain bill, which is no tax document and needs no buyer.
	PlainBill *bool `json:"plain_bill,omitempty"`
	// The part of its total that is paid already, in minor units. By default its nights are paid as far as the stay
	// is.
	PrepaidAmount *int64 `json:"prepaid_amount,omitempty"`
}

// A detail that an invoice needs: the hotel's `vat_id`, the address of its buyer, or the hotel's `taxes` or
// `without_vat`.
type InvoiceDetail string

const (
	InvoiceDetailHotelVatId   InvoiceDetail = "hotel_vat_id"
	InvoiceDetailBuyerAddress InvoiceDetail = "buyer_address"
	InvoiceDetailHotelTaxes   InvoiceDetail = "hotel_taxes"
)

// The object after the event.
type InvoiceEventData struct {
	// An invoice or a credit note, without its buyer and its lines.
	Object EventInvoice `json:"object"`
}

// The kind of a document.
type InvoiceKind string

const (
	InvoiceKindInvoice    InvoiceKind = "invoice"
	InvoiceKindCreditNote InvoiceKind = "credit_note"
)

// Equal charges at one rate of VAT.
type InvoiceLine struct {
	// As on the document.
	Description string `json:"description"`
	// The date of the first charge.
	From string `json:"from"`
	// With `levy_name`: `sales`, `service_charge` or `tourist`.
	LevyKind string `json:"levy_kind,omitempty"`
	// If the line itself is a service charge or a tax other than VAT: its name.
	LevyName string `json:"levy_name,omitempty"`
	// With `levy_name`: its rate. Absent for a tax with an amount for each person and night.
	LevyPercent *float64 `json:"levy_percent,omitempty"`
	// In minor units; negative for a discount or a reversal.
	NetAmount int64 `json:"net_amount"`
	// The number of nights or items.
	Quantity int32 `json:"quantity"`
	// The reservation, on the invoice of a company.
	ReservationID string `json:"reservation_id,omitempty"`
	// The date of the last charge; for nights, the morning after the last.
	To string `json:"to"`
	// The rate of VAT; absent if it is not subject to VAT.
	VatPercent *float64 `json:"vat_percent,omitempty"`
}

// One page of a list.
type InvoicePage struct {
	// The items of this page.
	Items []Invoice `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// A payment, or the part of one, that an invoice settles.
type InvoicePayment struct {
	// In minor units, less its refunds.
	Amount int64 `json:"amount"`
	// The date of its posting.
	Date string `json:"date"`
	// `card`, `cash`, `card_terminal`, `bank_transfer` or `paid_elsewhere`.
	PaymentMethod string `json:"payment_method"`
}

// An invoice or a credit note in an export.
type InvoiceRecord struct {
	// Its number.
	Number string `json:"number"`
	// Opaque: pass it on unchanged. Its content is no part of the API, and can change with any release.
	Original string `json:"original"`
}

// One page of a list.
type InvoiceRecordPage struct {
	// The items of this page.
	Items []InvoiceRecord `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// Invoices and credit notes of an export.
type InvoiceRecords struct {
	// The oldest first. They are imported all or none.
	Items []InvoiceRecord `json:"items"`
}

// The VAT at one rate.
type InvoiceVat struct {
	// The tax, in minor units.
	Amount int64 `json:"amount"`
	// The sum of the lines, in minor units.
	NetAmount int64 `json:"net_amount"`
	// The rate; absent for amounts that are not subject to VAT.
	Percent *float64 `json:"percent,omitempty"`
	// The hotel's name for it; absent without a rate.
	TaxName string `json:"tax_name,omitempty"`
}

// The seller's details and terms on invoices. The address and the VAT id are the hotel's.
type Invoicing struct {
	// The bank of that account.
	Bic string `json:"bic,omitempty"`
	// Whether no invoices are issued, automatically or by staff. Where the law requires a certified system, it is
	// true without an entry in the hotel's `acknowledged_uncertified`.
	Disabled *bool `json:"disabled,omitempty"`
	// The number of the first invoice, to continue the series of an earlier system; 1 by default.
	FirstNumber *int32 `json:"first_number,omitempty"`
	// Legal notices, such as the entry in the trade register.
	Footer string `json:"footer,omitempty"`
	// The account for bank transfers.
	Iban string `json:"iban,omitempty"`
	// The company or person that runs the hotel; by default the hotel's name.
	LegalName string `json:"legal_name,omitempty"`
	// The days to pay of a buyer with a VAT ID, unless the invoice names others; 0 by default.
	PaymentDays *int32 `json:"payment_days,omitempty"`
	// The start of each number; `INV-` by default. Numbers go on when it changes. Those of tests have `TEST-` before
	// it.
	Prefix string `json:"prefix,omitempty"`
}

// Changes. Absent members are unchanged.
type InvoicingUpdate struct {
	// The bank of that account.
	Bic *Nullable[string] `json:"bic,omitempty"`
	// Whether no invoices are issued, automatically or by staff. Where the law requires a certified system, it is
	// true without an entry in the hotel's `acknowledged_uncertified`.
	Disabled *bool `json:"disabled,omitempty"`
	// The number of the first invoice, to continue the series of an earlier system; 1 by default.
	FirstNumber *Nullable[int32] `json:"first_number,omitempty"`
	// Legal notices, such as the entry in the trade register.
	Footer *Nullable[string] `json:"footer,omitempty"`
	// The account for bank transfers.
	Iban *Nullable[string] `json:"iban,omitempty"`
	// The company or person that runs the hotel; by default the hotel's name.
	LegalName *Nullable[string] `json:"legal_name,omitempty"`
	// The days to pay of a buyer with a VAT ID, unless the invoice names others; 0 by default.
	PaymentDays *Nullable[int32] `json:"payment_days,omitempty"`
	// The start of each number; `INV-` by default. Numbers go on when it changes. Those of tests have `TEST-` before
	// it.
	Prefix *Nullable[string] `json:"prefix,omitempty"`
}

// An entry of the journal. Its postings add up to zero.
type JournalEntry struct {
	// The currency of its amounts (ISO 4217).
	Currency string `json:"currency"`
	// The business day.
	Date string `json:"date"`
	// It is the same in each response and file.
	ID string `json:"id"`
	// The reason for it. The guide Books explains each.
	Kind string `json:"kind"`
	// The debits, and then the credits.
	Postings []JournalPosting `json:"postings"`
	// Present and true if its day is still open. It can then change or vanish.
	Preview *bool `json:"preview,omitempty"`
	// The reservation that it comes from.
	ReservationID string `json:"reservation_id,omitempty"`
	// The sale without a booking that it comes from.
	SaleNumber *int32 `json:"sale_number,omitempty"`
}

// One page of a list.
type JournalEntryPage struct {
	// The items of this page.
	Items []JournalEntry `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// An amount on an account: one side of an entry, or a balance.
type JournalPosting struct {
	// Such as `revenue:rooms`, `tax:vat:7`, `deposits`, `guests` or `cash`. The guide Books lists them.
	Account string `json:"account"`
	// By the hotel's present `accounting`.
	AccountNumber string `json:"account_number,omitempty"`
	// In minor units. Debits are positive, and credits negative.
	Amount int64 `json:"amount"`
	// With the account `companies`, which includes portals and agents.
	CompanyID string `json:"company_id,omitempty"`
	// The rate of a tax. For revenue and deposits, that of their VAT.
	TaxPercent *float64 `json:"tax_percent,omitempty"`
}

// Where a key is in its life.
type KeyState string

const (
	KeyStateAnnounced KeyState = "announced"
	KeyStateActive    KeyState = "active"
	KeyStateRetired   KeyState = "retired"
)

// A completed upgrade.
type LastUpgrade struct {
	// The full backup that was made before it: its path on a single machine, its id in a cluster
	BackupName string `json:"backup_name,omitempty"`
	// When it was completed
	CompletedAt time.Time `json:"completed_at"`
	// The release before it
	FromRelease string `json:"from_release"`
	// Its steps, one line each
	StepDescriptions []string `json:"step_descriptions"`
	// The release after it
	ToRelease string `json:"to_release"`
}

// The balance of a reservation, a company or a portal.
type LedgerBalance struct {
	// Its parts. A deposit has one for each rate of VAT.
	Accounts []JournalPosting `json:"accounts"`
	// Positive if it is owed to the hotel. A deposit is negative.
	Balance Balance `json:"balance"`
	// In the ledger `companies`, which includes portals and agents.
	CompanyID string `json:"company_id,omitempty"`
	// The present name of that company.
	CompanyName string `json:"company_name,omitempty"`
	// In the ledgers `deposits` and `guests`.
	ReservationID string `json:"reservation_id,omitempty"`
}

// One page of a list.
type LedgerBalancePage struct {
	// The items of this page.
	Items []LedgerBalance `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// Money that the hotel takes, and owes to somebody else.
type Liability string

const (
	LiabilityVouchers Liability = "vouchers"
	LiabilityTips     Liability = "tips"
)

// A group without a majority.
type LostGroup struct {
	// `reservations/0`
	Group string `json:"group"`
	// Number of voters needed for a majority
	Needed int32 `json:"needed"`
	// The node of the reachable replica with the most log entries: the one to recover the group from, if the others
	// are lost for good. Absent if no replica can be reached
	RecoverOn string `json:"recover_on,omitempty"`
	// Number of voters
	Voters int32 `json:"voters"`
	// Number of voters that can be reached
	VotersUp int32 `json:"voters_up"`
}

// The time whose changes may be lost. Card payments and portals' bookings come back by themselves or as
// findings. Enter these again: cash, bookings at the desk or without a card, check-ins, prices, the removal of
// staff and clients, passwords and erasures. Invoices of that time are missing.
type LostPeriod struct {
	// Whether the payments have been compared with the bank. The differences are findings.
	BankCaughtUp bool `json:"bank_caught_up"`
	// `false` if the server may only have been off. Then enter the work that was done on paper.
	DataLost bool `json:"data_lost"`
	// No business day closes before this time, unless the period is closed. Absent once it has passed.
	DaysOpenUntil *time.Time `json:"days_open_until,omitempty"`
	// Whether invoices and receipts wait, because later numbers may have been issued.
	DocumentsPaused bool `json:"documents_paused"`
	// When work went on.
	EndedAt time.Time `json:"ended_at"`
	// The reservations whose saved cards are charged when the period is closed.
	HeldChargeReservationIds []string `json:"held_charge_reservation_ids"`
	// The number of the last invoice or credit note. If you have a later one, use `reportMissingData`.
	LastInvoiceNumber string `json:"last_invoice_number,omitempty"`
	// Whether the portals and calendar feeds have been read again.
	PortalsCaughtUp bool `json:"portals_caught_up"`
	// Whether online sales and the export of availability wait for them.
	SalesPaused bool `json:"sales_paused"`
	// The time of the last change that was kept.
	StartedAt time.Time `json:"started_at"`
	// The names of the portals that have not answered yet.
	UnreadPortals []string `json:"unread_portals"`
}

// The hotel's own texts for emails to guests, in one language. Without a text in their language, guests get the
// English one, else the one in the hotel's language.
type MailTexts struct {
	// Plain text for the email on the day after departure.
	AfterDeparture string `json:"after_departure,omitempty"`
	// Plain text for the email before arrival. Guests who book too late for that email get it with their
	// confirmation. Everybody who books gets it, so it must have no secrets: see `keys`.
	BeforeArrival string `json:"before_arrival,omitempty"`
	// Plain text on keys and door codes. It is an email of its own, from two days before arrival, once the stay is
	// paid or guaranteed, or when staff sends it.
	Keys string `json:"keys,omitempty"`
	// The language of the texts (ISO 639-1).
	Language string `json:"language"`
	// Plain text for the confirmation.
	OnConfirmation string `json:"on_confirmation,omitempty"`
}

// The kind of an entry that staff makes: `cash_in` is the opening float or other cash from the safe, `cash_out`
// goes to the safe or the bank, a `payout` is an expense, and a `tip_payout` gives tips to staff. A `count`
// states the cash in the drawer.
type ManualCashKind string

const (
	ManualCashKindCashIn    ManualCashKind = "cash_in"
	ManualCashKindCashOut   ManualCashKind = "cash_out"
	ManualCashKindPayout    ManualCashKind = "payout"
	ManualCashKindTipPayout ManualCashKind = "tip_payout"
	ManualCashKindCount     ManualCashKind = "count"
)

// The meals that a rate plan includes: none, breakfast, breakfast and dinner, all three, or also snacks and
// drinks.
type MealPlan string

const (
	MealPlanRoomOnly     MealPlan = "room_only"
	MealPlanBreakfast    MealPlan = "breakfast"
	MealPlanHalfBoard    MealPlan = "half_board"
	MealPlanFullBoard    MealPlan = "full_board"
	MealPlanAllInclusive MealPlan = "all_inclusive"
)

// The account of a method's money: a `clearing` account of its own, the `cash` book, or the liability for gift
// vouchers (`voucher`).
type MethodKind string

const (
	MethodKindClearing MethodKind = "clearing"
	MethodKindCash     MethodKind = "cash"
	MethodKindVoucher  MethodKind = "voucher"
)

// The minibar of a room.
type Minibar struct {
	// The articles that can be posted.
	Articles []MinibarArticle `json:"articles"`
	// Those that can be charged: of guests who are in the room, or have left it today. The earliest is first.
	Stays []MinibarStay `json:"stays"`
}

// An article with a price.
type MinibarArticle struct {
	// Its price in minor units.
	Amount int64 `json:"amount"`
	// The currency of `amount` (ISO 4217).
	Currency string `json:"currency"`
	// The article.
	ExtraID string `json:"extra_id"`
	// Its name.
	Name string `json:"name"`
}

// An article on a folio.
type MinibarLine struct {
	// Its line on the folio.
	LineNumber int32 `json:"line_number"`
	// The name of the article.
	Name string `json:"name"`
	// How many of it.
	Quantity int32 `json:"quantity"`
	// Whether you have posted it, and it is neither paid nor invoiced.
	Reversible bool `json:"reversible"`
}

// The articles that guests have taken from a minibar.
type MinibarPosting struct {
	// Of the minibar's `articles`.
	Articles []ConsumedArticle `json:"articles"`
	// That of one of the minibar's `stays`, so that the next guests are never charged in its place.
	FirstNight string `json:"first_night"`
}

// The stay to which an article was posted by mistake.
type MinibarReversal struct {
	// That of one of the minibar's `stays`.
	FirstNight string `json:"first_night"`
}

// A stay as housekeeping sees it.
type MinibarStay struct {
	// Whether its guests have left the room.
	Departed bool `json:"departed"`
	// Its first night in the room.
	FirstNight string `json:"first_night"`
	// The articles that anybody has posted to it today.
	Lines []MinibarLine `json:"lines"`
}

// An amount of money.
type Money struct {
	// The amount in minor units of the currency: `12900` for 129.00 EUR, `129` for 129 JPY.
	Amount int64 `json:"amount"`
	// The currency code (ISO 4217), such as `EUR`.
	Currency string `json:"currency"`
}

// The phase of a move. The last three are final.
type MovePhase string

const (
	MovePhaseAdding     MovePhase = "adding"
	MovePhaseCatchingUp MovePhase = "catching_up"
	MovePhaseSwitching  MovePhase = "switching"
	MovePhaseRemoving   MovePhase = "removing"
	MovePhaseDone       MovePhase = "done"
	MovePhaseFailed     MovePhase = "failed"
	MovePhaseCancelled  MovePhase = "cancelled"
)

// A cancellation policy that rate plans choose by its name.
type NamedCancellationRule struct {
	// The terms.
	Cancellation CancellationRule `json:"cancellation"`
	// Unique within the hotel. Guests do not see it.
	Name string `json:"name"`
}

// A payment method that the hotel takes beside `cash`, `card_terminal` and `bank_transfer`.
type NamedMethod struct {
	// Whether staff can choose it.
	Active *bool `json:"active,omitempty"`
	// Its code in payments, and part of the name of its account in the journal: a small letter, then also digits and
	// `_`. Send it again with a new name. Absent: one that is made of the name.
	ID string `json:"id,omitempty"`
	// The account of its money.
	Kind MethodKind `json:"kind,omitempty"`
	// The name at the desk, and on receipts and invoices. Scripts other than the Latin one allow fewer characters.
	Name string `json:"name"`
}

// Payment terms that rate plans choose by their name.
type NamedPaymentRule struct {
	// Unique within the hotel. Guests do not see it.
	Name string `json:"name"`
	// The terms.
	Payment PaymentRule `json:"payment"`
}

// The action that the guest has to take.
type NextAction struct {
	// The page of the guest's bank (3-D Secure). It leads back to the payment's `return_url`.
	RedirectURL string `json:"redirect_url"`
}

// The decisions that the past business days have left to staff.
type NightAudit struct {
	// The number of messages from portals with the status `needs_staff`.
	ChannelMessageCount int64 `json:"channel_message_count"`
	// The present business date.
	Date string `json:"date"`
	// The number of enquiries that wait for an answer.
	EnquiryCount int64 `json:"enquiry_count"`
	// The matters that portals' calendar feeds leave to staff.
	FeedTasks []CalendarFeedTask `json:"feed_tasks"`
	// Present after a restore, a recovery or an outage of more than an hour, until it is closed or for 30 days.
	LostPeriod *LostPeriod `json:"lost_period,omitempty"`
	// By night, from today on.
	Overbookings []Overbooking `json:"overbookings"`
	// The room types that sell more rooms than they have numbered ones, by their own count or by that of a coming
	// night. Add the missing rooms, or lower the count.
	PartlyNumberedRoomTypeIds []string `json:"partly_numbered_room_type_ids"`
	// The reservations of a surge, the oldest first: visitors have made unusually many in one day, with neither a
	// payment nor a card. Decide about them with `reviewSurge`.
	SurgeReservationIds []string `json:"surge_reservation_ids"`
	// By kind.
	Tasks []NightAuditTask `json:"tasks"`
	// The active room types in which visitors are offered no stay at all: they lack a price or a free room, or are
	// closed or restricted.
	UnbookableRoomTypeIds []string `json:"unbookable_room_type_ids"`
	// The nights that have a free room, but have reached the hotel's `unguaranteed_rooms_percent`.
	UnguaranteedLimitDates []string `json:"unguaranteed_limit_dates"`
	// The first night for which the hotel has neither a VAT in `taxes` nor `without_vat`. Such nights get no
	// automatic invoice.
	UntaxedFrom string `json:"untaxed_from,omitempty"`
}

// A stay or a reservation that needs a decision.
type NightAuditTask struct {
	// The reason.
	Kind NightAuditTaskKind `json:"kind"`
	// The reservation.
	ReservationID string `json:"reservation_id"`
	// The room, from `stays` of the reservation. Absent if the task is about all of it.
	StayID string `json:"stay_id,omitempty"`
}

// Why a reservation needs a decision.
type NightAuditTaskKind string

const (
	NightAuditTaskKindOverdueArrival    NightAuditTaskKind = "overdue_arrival"
	NightAuditTaskKindOverdueDeparture  NightAuditTaskKind = "overdue_departure"
	NightAuditTaskKindNoRoom            NightAuditTaskKind = "no_room"
	NightAuditTaskKindPaymentRequested  NightAuditTaskKind = "payment_requested"
	NightAuditTaskKindOpenBalance       NightAuditTaskKind = "open_balance"
	NightAuditTaskKindCancelledAtPortal NightAuditTaskKind = "cancelled_at_portal"
	NightAuditTaskKindOwedToGuest       NightAuditTaskKind = "owed_to_guest"
	NightAuditTaskKindOverdueDeposit    NightAuditTaskKind = "overdue_deposit"
	NightAuditTaskKindDispute           NightAuditTaskKind = "dispute"
	NightAuditTaskKindOutdatedInvoice   NightAuditTaskKind = "outdated_invoice"
	NightAuditTaskKindUnexplainedRefund NightAuditTaskKind = "unexplained_refund"
	NightAuditTaskKindPortalAmount      NightAuditTaskKind = "portal_amount"
	NightAuditTaskKindVirtualCard       NightAuditTaskKind = "virtual_card"
	NightAuditTaskKindMissingInvoice    NightAuditTaskKind = "missing_invoice"
	NightAuditTaskKindKeysWithheld      NightAuditTaskKind = "keys_withheld"
	NightAuditTaskKindUnsentMail        NightAuditTaskKind = "unsent_mail"
	NightAuditTaskKindKeysExposed       NightAuditTaskKind = "keys_exposed"
	NightAuditTaskKindUndeliverableMail NightAuditTaskKind = "undeliverable_mail"
)

// A price of a rate plan.
type NightPrice struct {
	// The price of a room, in minor units.
	Amount int64 `json:"amount"`
	// The rate plan.
	RatePlanID string `json:"rate_plan_id"`
}

// A price of a rate plan.
type NightPriceUpdate struct {
	// The price of a room for a night, in minor units; null: the seasonal price again; absent: unchanged.
	Amount *Nullable[int64] `json:"amount,omitempty"`
	// The rate plan.
	RatePlanID string `json:"rate_plan_id"`
}

// The price of one night for all rooms.
type Nightly struct {
	// The amount, in minor units of the currency.
	Amount int64 `json:"amount"`
	// The date on which the night begins.
	Date string `json:"date"`
	// The room type of this night, if the guest has moved to another one since.
	RoomTypeID string `json:"room_type_id,omitempty"`
}

// Options for draining or decommissioning a node.
type NodeDrain struct {
	// Whether to do it although groups would be left without a majority or without a spare replica
	Force *bool `json:"force,omitempty"`
}

// The result of draining or decommissioning a node, or of a dry run.
type NodeDrainResult struct {
	// Groups that are left without a majority or without a spare replica. If there are any, the operation needs
	// `force`
	AtRisk []GroupAtRisk `json:"at_risk"`
	// The same as text: `safe to stop, quorum 2/3`
	Detail string `json:"detail"`
	// Whether this is a dry run: nothing was started
	DryRun bool `json:"dry_run"`
	// The moves that were created
	Moves []ReplicaMove `json:"moves"`
	// The node
	Node string `json:"node"`
	// Planned moves, in the order in which they start
	Plan []PlannedMove `json:"plan"`
	// Whether the node can be stopped with the replicas that remain on it
	SafeToStop bool `json:"safe_to_stop"`
	// Replicas that remain on the node, because no other node can take them
	Stays []RemainingReplica `json:"stays"`
}

// The last hours of a node.
type NodeHistory struct {
	// Its name
	Node string `json:"node"`
	// Oldest first. While the node was down there are none
	Samples []NodeSample `json:"samples"`
}

// The load of a node.
type NodeLoad struct {
	// CPU use of its process, in cores
	CpuCores float64 `json:"cpu_cores"`
	// Number of groups that it leads
	LeaderCount int32 `json:"leader_count"`
	// Number of replicas
	ReplicaCount int32 `json:"replica_count"`
}

// The program that a node runs, or ran last.
type NodeProgram struct {
	// The node's name
	Node string `json:"node"`
	// The program's release
	Release string `json:"release"`
	// The program's rules; empty on a single machine
	Services []ServiceRules `json:"services"`
	// Whether it can be reached
	Up bool `json:"up"`
}

// A node's measurements over a few seconds.
type NodeSample struct {
	// When these seconds began
	At time.Time `json:"at"`
	// Calls of services in progress
	CallsInFlight int64 `json:"calls_in_flight"`
	// Processor time of the process per second: 1 is one busy core
	CpuCores float64 `json:"cpu_cores"`
	// Free disk space in bytes
	DiskFreeBytes int64 `json:"disk_free_bytes"`
	// HTTP requests per second that failed on the server's side (5xx)
	ErrorsPerSecond float64 `json:"errors_per_second"`
	// Time in which half of the HTTP requests were answered; absent without requests
	LatencyP50Seconds *float64 `json:"latency_p50_seconds,omitempty"`
	// Time in which 99 of 100 HTTP requests were answered; absent without requests
	LatencyP99Seconds *float64 `json:"latency_p99_seconds,omitempty"`
	// Time in which 99 of 100 writes to the log were on the disk; absent without writes
	LogWriteP99Seconds *float64 `json:"log_write_p99_seconds,omitempty"`
	// Resident memory of the process in bytes
	MemoryBytes int64 `json:"memory_bytes"`
	// Events and effects that wait in the outboxes of the groups that the node leads
	OutboxRows int64 `json:"outbox_rows"`
	// HTTP requests per second
	RequestsPerSecond float64 `json:"requests_per_second"`
	// Size of the node's replicas in bytes
	StoredBytes int64 `json:"stored_bytes"`
}

// The state of a node, as operators see it.
type NodeState string

const (
	NodeStateUp             NodeState = "up"
	NodeStateDown           NodeState = "down"
	NodeStateDraining       NodeState = "draining"
	NodeStateDrained        NodeState = "drained"
	NodeStateDecommissioned NodeState = "decommissioned"
)

// A note for colleagues.
type NoteCreate struct {
	// The note. The guest does not see it.
	Text string `json:"text"`
}

// A client.
type OAuthClient struct {
	// The client's id.
	ClientID string `json:"client_id"`
	// When the client was created.
	CreatedAt time.Time `json:"created_at"`
	// The user who has created it or taken it over. A hotel's client is revoked when this user no longer manages the
	// hotel.
	CreatorID string `json:"creator_id,omitempty"`
	// Grant types that the client can use.
	GrantTypes []GrantType `json:"grant_types"`
	// Hotels (`htl_…`) at which the client's scopes apply, or only `*` for all hotels.
	HotelIds []string `json:"hotel_ids"`
	// The client type.
	Kind OAuthClientKind `json:"kind"`
	// The name on the consent page.
	Name string `json:"name"`
	// Until when the previous secret is valid, after a rotation.
	PreviousSecretExpiresAt *time.Time `json:"previous_secret_expires_at,omitempty"`
	// Redirect URIs, compared exactly.
	RedirectUris []string `json:"redirect_uris"`
	// When the client was revoked.
	RevokedAt *time.Time `json:"revoked_at,omitempty"`
	// All scopes that the client can have, separated by spaces.
	Scope string `json:"scope"`
}

// A client to create.
type OAuthClientCreate struct {
	// Grant types that the client can use. A new client by default has `client_credentials` without redirect URIs,
	// and `authorization_code` and `refresh_token` with redirect URIs.
	GrantTypes []GrantType `json:"grant_types,omitempty"`
	// Hotels (`htl_…`) at which the client's scopes apply, or only `*` for all hotels. Without any, a hotel's scopes
	// allow nothing, and `reservations:read` and `payments:read` cover the client's own bookings only. Staff who
	// sign in to it keep their roles at these hotels only.
	HotelIds []string `json:"hotel_ids,omitempty"`
	// The default is `confidential`.
	Kind OAuthClientKind `json:"kind,omitempty"`
	// The name on the consent page.
	Name string `json:"name"`
	// Redirect URIs, compared exactly.
	RedirectUris []string `json:"redirect_uris,omitempty"`
	// All scopes that the client can have, separated by spaces.
	Scope string `json:"scope"`
}

// A created client.
type OAuthClientCredentials struct {
	// A client.
	Client OAuthClient `json:"client"`
	// The client's id.
	ClientID string `json:"client_id"`
	// The client's secret, which cannot be read again. Absent for public clients.
	ClientSecret string `json:"client_secret,omitempty"`
}

// The client type (RFC 6749 §2.1).
type OAuthClientKind string

const (
	OAuthClientKindPublic       OAuthClientKind = "public"
	OAuthClientKindConfidential OAuthClientKind = "confidential"
)

// One page of a list.
type OAuthClientPage struct {
	// The items of this page.
	Items []OAuthClient `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// A rotation of a client's secret.
type OAuthClientRotateSecret struct {
	// How long the previous secret stays valid, in seconds. Use 0 if it may be known to others.
	OverlapSeconds *int32 `json:"overlap_seconds,omitempty"`
}

// Changes. Absent members are unchanged.
type OAuthClientUpdate struct {
	// Grant types that the client can use. A new client by default has `client_credentials` without redirect URIs,
	// and `authorization_code` and `refresh_token` with redirect URIs.
	GrantTypes *[]GrantType `json:"grant_types,omitempty"`
	// Hotels (`htl_…`) at which the client's scopes apply, or only `*` for all hotels. Without any, a hotel's scopes
	// allow nothing, and `reservations:read` and `payments:read` cover the client's own bookings only. Staff who
	// sign in to it keep their roles at these hotels only.
	HotelIds *[]string `json:"hotel_ids,omitempty"`
	// The name on the consent page.
	Name *string `json:"name,omitempty"`
	// Redirect URIs, compared exactly.
	RedirectUris *[]string `json:"redirect_uris,omitempty"`
	// All scopes that the client can have, separated by spaces.
	Scope *string `json:"scope,omitempty"`
}

// A room type at a rate plan that is available for the whole stay, or a combination of different rooms.
type Offer struct {
	// The cancellation terms.
	Cancellation CancellationTerms `json:"cancellation"`
	// The check-in date.
	CheckIn string `json:"check_in"`
	// The check-out date.
	CheckOut string `json:"check_out"`
	// The page on which a guest books this offer, without any further request of yours. Omitted for the change of a
	// reservation.
	CheckoutURL string `json:"checkout_url,omitempty"`
	// The age of each child. Omitted if there are none.
	Children []int32 `json:"children,omitempty"`
	// The part of the total that goes to a company's account. Omitted if there is none.
	CompanyTotal *Money `json:"company_total,omitempty"`
	// The extras in the total. Omitted if there are none.
	Extras []BookedExtra `json:"extras,omitempty"`
	// The number of guests, with the children.
	Guests int32 `json:"guests"`
	// The meals in the price, if the hotel states them.
	MealPlan MealPlan `json:"meal_plan,omitempty"`
	// The names of the room type and the rate plan.
	Name string `json:"name"`
	// The price of each night for all rooms, in minor units.
	Nightly []Nightly `json:"nightly"`
	// The sealed quote: pass it to `POST /v1/reservations`.
	Offer string `json:"offer"`
	// The quote is valid until this instant.
	OfferExpiresAt time.Time `json:"offer_expires_at"`
	// The different rooms of a combination. Its own room type and rate plan are those of the first, or of the room
	// that changes, and its names list all. Omitted for equal rooms.
	Parts []OfferPart `json:"parts,omitempty"`
	// When it is paid.
	Payment OfferPayment `json:"payment"`
	// The promotion code. Omitted if there is none, or if the rate plan excludes it.
	PromoCode string `json:"promo_code,omitempty"`
	// The rate plan.
	RatePlanID string `json:"rate_plan_id"`
	// The name of the rate plan.
	RatePlanName string `json:"rate_plan_name"`
	// The room type.
	RoomTypeID string `json:"room_type_id"`
	// The name of the room type.
	RoomTypeName string `json:"room_type_name"`
	// The number of rooms.
	Rooms int32 `json:"rooms"`
	// The least number of available rooms on any night of the stay.
	RoomsLeft int32 `json:"rooms_left"`
	// The discounts for the length of the stay and the promotion code, which `nightly` is without. Omitted if there
	// are none.
	Savings *Money `json:"savings,omitempty"`
	// The most guests in one room.
	Sleeps int32 `json:"sleeps"`
	// Mandatory taxes and fees, of the nights and the extras.
	Taxes []Tax `json:"taxes"`
	// The taxes that guests pay at the hotel. They are not part of the total. Omitted if there are none.
	TaxesAtHotel []TaxAtHotel `json:"taxes_at_hotel,omitempty"`
	// The hotel's time zone.
	TimeZone string `json:"time_zone"`
	// The total price, with all taxes and fees except `taxes_at_hotel`.
	Total Money `json:"total"`
}

// One page of a list.
type OfferPage struct {
	// The items of this page.
	Items []Offer `json:"items"`
	// True if the hotel has sold its share of rooms without a card on these nights. A guest then needs a card also
	// for an offer that asks for none, and cannot book if the hotel takes no cards. Otherwise absent, as it always
	// is for staff and partners.
	NeedsCard *bool `json:"needs_card,omitempty"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Why a stay has no offers. Of the reasons of several room types and rate plans, it is the one that is easiest
	// to overcome.
	Unavailable *Unavailability `json:"unavailable,omitempty"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// Equal rooms in a combination.
type OfferPart struct {
	// The age of each child.
	Children []int32 `json:"children"`
	// The number of guests, with the children.
	Guests int32 `json:"guests"`
	// The rate plan.
	RatePlanID string `json:"rate_plan_id"`
	// The name of the rate plan.
	RatePlanName string `json:"rate_plan_name"`
	// The room type.
	RoomTypeID string `json:"room_type_id"`
	// The name of the room type.
	RoomTypeName string `json:"room_type_name"`
	// The number of rooms.
	Rooms int32 `json:"rooms"`
	// The price of these rooms with their taxes, without extras.
	Total Money `json:"total"`
}

// When an offer is paid. Whatever is charged neither now nor later is paid at the hotel.
type OfferPayment struct {
	// Present and true if no cards are taken. The hold then has a `payment.deposit`, and only awaits its
	// confirmation.
	ByTransfer *bool `json:"by_transfer,omitempty"`
	// The payment or guarantee that confirms the booking; for different rooms, the most that one of them asks for.
	Due PaymentDue `json:"due"`
	// The amount that confirms the booking.
	DueNow Money `json:"due_now"`
	// The later charges of the saved card. Omitted if there are none.
	Later []ScheduledCharge `json:"later,omitempty"`
	// Present if `due_now` can be paid by bank transfer instead, within so many days and before the arrival: confirm
	// the hold with `by_transfer`.
	TransferDays *int32 `json:"transfer_days,omitempty"`
}

// The open amounts of invoices by the days since they were due.
type OpenAmounts struct {
	// All open amounts, less the credit.
	Balance Balance `json:"balance"`
	// The payments that settle no invoice.
	Credit Money `json:"credit"`
	// Due today or later.
	// - `overdue_over_90_days`: Overdue by more than 90 days.
	// - `overdue_up_to_30_days`: Overdue by 1 to 30 days.
	// - `overdue_up_to_60_days`: Overdue by 31 to 60 days.
	// - `overdue_up_to_90_days`: Overdue by 61 to 90 days.
	NotDue Money `json:"not_due"`
	// An amount of money.
	OverdueOver90Days Money `json:"overdue_over_90_days"`
	// An amount of money.
	OverdueUpTo30Days Money `json:"overdue_up_to_30_days"`
	// An amount of money.
	OverdueUpTo60Days Money `json:"overdue_up_to_60_days"`
	// An amount of money.
	OverdueUpTo90Days Money `json:"overdue_up_to_90_days"`
}

// Another end of an option.
type OptionExtend struct {
	// Its last day, from today to the check-in date.
	OptionUntil string `json:"option_until"`
}

// A record of a hotel, in the form that an import takes over.
type OriginalRecord struct {
	// The kind of a record in an export. A `reservation` can be an open option.
	Kind OriginalRecordKind `json:"kind"`
	// Opaque: pass it on unchanged. Its content is no part of the API, and can change with any release.
	Original string `json:"original"`
}

// The kind of a record in an export. A `reservation` can be an open option.
type OriginalRecordKind string

const (
	OriginalRecordKindBooks        OriginalRecordKind = "books"
	OriginalRecordKindCompany      OriginalRecordKind = "company"
	OriginalRecordKindGuest        OriginalRecordKind = "guest"
	OriginalRecordKindBlock        OriginalRecordKind = "block"
	OriginalRecordKindReservation  OriginalRecordKind = "reservation"
	OriginalRecordKindAccountEntry OriginalRecordKind = "account_entry"
	OriginalRecordKindCashEntry    OriginalRecordKind = "cash_entry"
	OriginalRecordKindSale         OriginalRecordKind = "sale"
)

// One page of a list.
type OriginalRecordPage struct {
	// The items of this page.
	Items []OriginalRecord `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// Records of an export.
type OriginalRecords struct {
	// In the order of the export. They are imported all or none.
	Items []OriginalRecord `json:"items"`
}

// The result of importing records of an export.
type OriginalRecordsResult struct {
	// The number of records that are new.
	Created int32 `json:"created"`
	// The number of records that were here already.
	Unchanged int32 `json:"unchanged"`
}

// A room of a combination.
type OtherRoom struct {
	// The id of the rate plan.
	RatePlanID string `json:"rate_plan_id"`
	// The name of the rate plan.
	RatePlanName string `json:"rate_plan_name"`
	// The id of the room type.
	RoomTypeID string `json:"room_type_id"`
	// The name of the room type.
	RoomTypeName string `json:"room_type_name"`
}

// A mail, a call to the bank or a message that waits or has failed.
type OutboxRow struct {
	// Number of attempts that have failed since the group has its current leader
	FailedAttempts int64 `json:"failed_attempts"`
	// Its group: `reservations/0`
	Group string `json:"group"`
	// Its purpose
	Kind OutboxRowKind `json:"kind"`
	// Its action, such as `receipt` or `refund`; for a message, the receiving service
	Name string `json:"name"`
	// When it is tried again
	NextAttemptAt *time.Time `json:"next_attempt_at,omitempty"`
	// The first letter and the domain of the address to which a mail goes
	Recipient string `json:"recipient,omitempty"`
	// Row number within the group's outbox
	Row int64 `json:"row"`
	// The state of a row of an outbox.
	State OutboxRowState `json:"state"`
	// Id of the reservation, payment or refund
	Subject string `json:"subject,omitempty"`
	// Why the last attempt failed
	Why string `json:"why,omitempty"`
}

// The purpose of an outbox row.
type OutboxRowKind string

const (
	OutboxRowKindMail    OutboxRowKind = "mail"
	OutboxRowKindBank    OutboxRowKind = "bank"
	OutboxRowKindMessage OutboxRowKind = "message"
	OutboxRowKindOther   OutboxRowKind = "other"
)

// One page of a list.
type OutboxRowPage struct {
	// The items of this page.
	Items []OutboxRow `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// The state of a row of an outbox.
type OutboxRowState string

const (
	OutboxRowStateParked   OutboxRowState = "parked"
	OutboxRowStateRetrying OutboxRowState = "retrying"
	OutboxRowStateWaiting  OutboxRowState = "waiting"
)

// A night on which more rooms of a type are taken than exist.
type Overbooking struct {
	// The date on which the night begins.
	Date string `json:"date"`
	// The room type.
	RoomTypeID string `json:"room_type_id"`
	// The number of rooms that are missing.
	RoomsMissing int64 `json:"rooms_missing"`
}

// An event or effect that failed permanently.
type ParkedRow struct {
	// Row number within the group's outbox
	Row int64 `json:"row"`
	// The error
	Why string `json:"why"`
}

// The action to take on a parked row.
type ParkedRowRelease struct {
	// The action to take on a parked row.
	Action ReleaseAction `json:"action"`
}

// A new password.
type PasswordChange struct {
	// The new password, 10 to 128 characters
	NewPassword string `json:"new_password"`
	// The current password
	Password string `json:"password"`
}

// A new password, authorized by a link from a mail.
type PasswordResetConfirm struct {
	// 10 to 128 characters
	Password string `json:"password"`
	// The `token` of the link
	Token string `json:"token"`
}

// A request to reset a password.
type PasswordResetCreate struct {
	// The account's email address
	Email string `json:"email"`
}

// Who pays.
type Payer struct {
	// Of a `company`.
	CompanyID string `json:"company_id,omitempty"`
	// The lines of a `company` go to its account, and are no part of the reservation's balance.
	Kind PayerKind `json:"kind"`
	// Of a `guest`: the stay.
	StayID string `json:"stay_id,omitempty"`
}

// The kind of a payer: the person who has booked, the guest of a room, or a company.
type PayerKind string

const (
	PayerKindBooker  PayerKind = "booker"
	PayerKindGuest   PayerKind = "guest"
	PayerKindCompany PayerKind = "company"
)

// A payment.
type Payment struct {
	// In minor units; 0 for a payment that only saves a card. Absent until it is known.
	Amount *int64 `json:"amount,omitempty"`
	// Why staff has to act; empty if nothing is to be done.
	Attention []PaymentAttention `json:"attention"`
	// The id by which the bank's dashboard and payout reports list it, `pi_…`. Absent for payments at the hotel.
	BankReference string `json:"bank_reference,omitempty"`
	// When it was created.
	CreatedAt time.Time `json:"created_at"`
	// The currency of `amount` (ISO 4217), such as `EUR`.
	Currency string `json:"currency,omitempty"`
	// The chargebacks and inquiries of the cardholder, the oldest first.
	Disputes []Dispute `json:"disputes"`
	// Why it failed.
	Failure *PaymentFailure `json:"failure,omitempty"`
	// The hotel; absent until the amount is known.
	HotelID string `json:"hotel_id,omitempty"`
	// `pay_…`
	ID string `json:"id"`
	// The invoice that it was recorded for.
	InvoiceID string `json:"invoice_id,omitempty"`
	// The action that the guest has to take, while `requires_action`.
	NextAction *NextAction `json:"next_action,omitempty"`
	// The payer that it was made for, if it names one.
	Payer *Payer `json:"payer,omitempty"`
	// How it is paid: `card`, `cash`, `card_terminal`, `bank_transfer`, `moved_credit`, or the id of one of the
	// hotel's `payment_methods`.
	PaymentMethod string `json:"payment_method"`
	// The method for display, in English: `Visa •••• 4242`, `Cash`. Absent until the card is known, and after an
	// erasure.
	PaymentMethodName string `json:"payment_method_name,omitempty"`
	// `R-000123`, consecutive for each hotel; present once succeeded, unless the booking was lost. After a restore
	// or recovery a new series begins: `R-20270601093000-000001`. Test receipts begin with `TEST-`. After an outage,
	// the number can come later.
	ReceiptNumber string `json:"receipt_number,omitempty"`
	// The receipts of the refunds, in the order of their numbers.
	RefundReceipts []RefundReceipt `json:"refund_receipts"`
	// The refunded amount; absent if nothing was refunded.
	Refunded *Money `json:"refunded,omitempty"`
	// In the order of their creation.
	Refunds []Refund `json:"refunds"`
	// The reservation.
	ReservationID string `json:"reservation_id"`
	// The status of a payment.
	Status PaymentStatus `json:"status"`
	// The hotel's own Stripe account that has it, `acct_…`. Absent for the server's account, and for payments at the
	// hotel.
	StripeAccountID string `json:"stripe_account_id,omitempty"`
	// When it succeeded.
	SucceededAt *time.Time `json:"succeeded_at,omitempty"`
	// Whether no real money moves; absent until the bank has an intent.
	Test *bool `json:"test,omitempty"`
	// The history.
	Timeline []TimelineEntry `json:"timeline"`
	// When it or one of its refunds was last changed.
	UpdatedAt time.Time `json:"updated_at"`
	// The day on which the money arrived, if staff has entered one.
	ValueDate string `json:"value_date,omitempty"`
	// Why it was voided, for staff. Absent after an erasure.
	VoidReason string `json:"void_reason,omitempty"`
}

// Why staff has to act on a payment.
type PaymentAttention string

const (
	PaymentAttentionRefundFailed PaymentAttention = "refund_failed"
	PaymentAttentionBankMismatch PaymentAttention = "bank_mismatch"
	PaymentAttentionDisputed     PaymentAttention = "disputed"
)

// A payment to start.
type PaymentCreate struct {
	// A part of the balance of a confirmed reservation, in minor units of its currency. By default all that is due;
	// taxes that are paid at the hotel are part of that only for the methods of staff. By card, a hold and a change
	// that waits for its payment are paid in full. Staff can enter any amount above 0.
	Amount *int64 `json:"amount,omitempty"`
	// For the methods of staff: the invoice that it settles. `amount` is then by default the amount due on that
	// document. Without it, a payment settles the invoices without days to pay and then the rest of the guest's
	// part, unless it is a bank transfer of exactly an invoice's open amount.
	InvoiceID string `json:"invoice_id,omitempty"`
	// The booker or a guest, for whose lines alone it is. `amount` is then by default that payer's balance. Without
	// it and without `invoice_id`, it is the booker's, and pays for the other guests as far as it exceeds the
	// booker's balance.
	Payer *Payer `json:"payer,omitempty"`
	// The bank's id of a card, `pm_…`. Card numbers are sent to the bank only. For staff also `cash`,
	// `card_terminal` and `bank_transfer`: the guest paid the hotel directly. With `pm_saved`, a guest who is
	// present pays a pending change with the reservation's saved card.
	PaymentMethod string `json:"payment_method"`
	// The reservation.
	ReservationID string `json:"reservation_id"`
	// Where the guest returns to after 3-D Secure.
	ReturnURL string `json:"return_url,omitempty"`
	// For the methods of staff: the day on which the money arrived, today at the latest. The journal has it on the
	// open day all the same.
	ValueDate string `json:"value_date,omitempty"`
}

// The payment that is due when booking: the total, a deposit, a saved card as guarantee, or nothing.
type PaymentDue string

const (
	PaymentDueNow       PaymentDue = "now"
	PaymentDueDeposit   PaymentDue = "deposit"
	PaymentDueGuarantee PaymentDue = "guarantee"
	PaymentDueAtHotel   PaymentDue = "at_hotel"
)

// The object after the event.
type PaymentEventData struct {
	// A payment.
	Object EventPayment `json:"object"`
}

// Why a payment failed.
type PaymentFailure struct {
	// A stable code: `card_declined`, `insufficient_funds`, `expired_card`, `authentication_expired`, `cancelled`, …
	// After `account_refused`, no other card helps: the cause is the Stripe account.
	Code string `json:"code"`
}

// A payment link to mail.
type PaymentLinkCreate struct {
	// In minor units. By default the amount that was requested before, or the unpaid deposit, or else all that is
	// due without `taxes_at_hotel`.
	Amount *int64 `json:"amount,omitempty"`
}

// How a guest for whom staff books pays.
type PaymentMode string

const (
	PaymentModeCard    PaymentMode = "card"
	PaymentModeAtHotel PaymentMode = "at_hotel"
	PaymentModeLink    PaymentMode = "link"
	PaymentModeDeposit PaymentMode = "deposit"
)

// One page of a list.
type PaymentPage struct {
	// The items of this page.
	Items []Payment `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// An amount that the guest was asked to pay.
type PaymentRequest struct {
	// The part that is still unpaid, in minor units.
	Amount int64 `json:"amount"`
	// When the link was mailed.
	At time.Time `json:"at"`
	// The currency code (ISO 4217).
	Currency string `json:"currency"`
	// Why it was mailed.
	Reason PaymentRequestReason `json:"reason"`
}

// Why a guest was asked to pay: staff has sent the link, no card is saved, its charge has failed, it needs 3-D
// Secure, or the guest has not agreed to a charge of this amount. With `outage` the guest has not been asked:
// staff has to check whether it was paid while the server was down.
type PaymentRequestReason string

const (
	PaymentRequestReasonStaff                  PaymentRequestReason = "staff"
	PaymentRequestReasonNoCard                 PaymentRequestReason = "no_card"
	PaymentRequestReasonChargeFailed           PaymentRequestReason = "charge_failed"
	PaymentRequestReasonAuthenticationRequired PaymentRequestReason = "authentication_required"
	PaymentRequestReasonNotAgreed              PaymentRequestReason = "not_agreed"
	PaymentRequestReasonOutage                 PaymentRequestReason = "outage"
	PaymentRequestReasonAccountRefused         PaymentRequestReason = "account_refused"
)

// The payment terms of a rate plan.
type PaymentRule struct {
	// The saved card is charged the rest so many days before arrival. Only for `deposit` and `guarantee`. If absent,
	// the rest of a deposit is charged on the day of arrival, and a guaranteed stay is paid at the hotel.
	ChargeDaysBefore *int32 `json:"charge_days_before,omitempty"`
	// The payment that is due when booking.
	Due PaymentDue `json:"due"`
	// The deposit, in whole percent of the total. Only for `deposit`, which requires it. 100 means `now`.
	Percent *float64 `json:"percent,omitempty"`
}

// Changes. Absent members are unchanged.
type PaymentRuleUpdate struct {
	// The saved card is charged the rest so many days before arrival. Only for `deposit` and `guarantee`. If absent,
	// the rest of a deposit is charged on the day of arrival, and a guaranteed stay is paid at the hotel.
	ChargeDaysBefore *Nullable[int32] `json:"charge_days_before,omitempty"`
	// The payment that is due when booking.
	Due *PaymentDue `json:"due,omitempty"`
	// The deposit, in whole percent of the total. Only for `deposit`, which requires it. 100 means `now`.
	Percent *Nullable[float64] `json:"percent,omitempty"`
}

// The settings for a card form of your own.
type PaymentSettings struct {
	// The bank. Money moves in the mode `live` only.
	Mode PaymentsPaymentMode `json:"mode"`
	// The key with which Stripe.js turns a card into a `payment_method`. Present in the modes `test` and `live`. It
	// is no secret.
	PublishableKey string `json:"publishable_key,omitempty"`
}

// The status of a payment.
type PaymentStatus string

const (
	PaymentStatusProcessing        PaymentStatus = "processing"
	PaymentStatusRequiresAction    PaymentStatus = "requires_action"
	PaymentStatusSucceeded         PaymentStatus = "succeeded"
	PaymentStatusFailed            PaymentStatus = "failed"
	PaymentStatusPartiallyRefunded PaymentStatus = "partially_refunded"
	PaymentStatusRefunded          PaymentStatus = "refunded"
	PaymentStatusVoided            PaymentStatus = "voided"
)

// Why a payment is voided.
type PaymentVoid struct {
	// The right method, if only that was wrong: not `card`. A new payment with the same amount, payer, invoice and
	// value date then takes this one's place, and gets a receipt of its own.
	PaymentMethod string `json:"payment_method,omitempty"`
	// The reason, for staff.
	Reason string `json:"reason"`
}

// The bank of a server: its `sandbox`, Stripe in `test` or `live` mode, or `none` if guests pay at the hotel.
type PaymentsPaymentMode string

const (
	PaymentsPaymentModeSandbox PaymentsPaymentMode = "sandbox"
	PaymentsPaymentModeTest    PaymentsPaymentMode = "test"
	PaymentsPaymentModeLive    PaymentsPaymentMode = "live"
	PaymentsPaymentModeNone    PaymentsPaymentMode = "none"
)

// The figures of a date. Revenue is without taxes, and after discounts.
type PerformanceDay struct {
	// The average daily rate: `room_revenue` for each room sold, without `unpriced_rooms`.
	Adr Balance `json:"adr"`
	// Whether the night audit has closed the day. Only an import of stays on this date can then change its figures.
	Closed bool `json:"closed"`
	// The date on which the night begins.
	Date string `json:"date"`
	// Fees, such as for cancellations and no-shows.
	FeeRevenue Balance `json:"fee_revenue"`
	// One for each person and night.
	GuestNights int64 `json:"guest_nights"`
	// The meals in the price of nights.
	MealRevenue Balance `json:"meal_revenue"`
	// `rooms_sold` in percent of `rooms_available`.
	OccupancyPercent float64 `json:"occupancy_percent"`
	// Extras and incidentals.
	OtherRevenue Balance `json:"other_revenue"`
	// The rooms that were booked in the last 7 days, less those that were cancelled. For a closed day, these are the
	// days before its end.
	PickUp int64 `json:"pick_up"`
	// `room_revenue` for each available room.
	Revpar Balance `json:"revpar"`
	// Nights without their meals, and day use.
	RoomRevenue Balance `json:"room_revenue"`
	// The inventory, without rooms that are out of order.
	RoomsAvailable int64 `json:"rooms_available"`
	// The rooms that are out of order.
	RoomsClosed int64 `json:"rooms_closed"`
	// Without holds, cancellations, no-shows and day use.
	RoomsSold int64 `json:"rooms_sold"`
	// An amount of money that can be negative.
	ServiceCharges Balance `json:"service_charges"`
	// Rooms, meals, other revenue, fees and service charges.
	TotalRevenue Balance `json:"total_revenue"`
	// The rooms sold whose price is unknown or 0.
	UnpricedRooms int64 `json:"unpriced_rooms"`
}

// One page of a list.
type PerformanceDayPage struct {
	// The items of this page.
	Items []PerformanceDay `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// A replica that violates a placement rule.
type PlacementViolation struct {
	// `reservations/0`
	Group string `json:"group"`
	// Its node
	Node string `json:"node"`
}

// A planned move.
type PlannedMove struct {
	// `reservations/0`
	Group string `json:"group"`
	// Whether only leadership moves
	LeaderOnly bool `json:"leader_only"`
	// Nodes that a replica or leadership leaves
	Leave []string `json:"leave"`
	// Why it is planned
	Reason string `json:"reason"`
	// Nodes that take a replica or leadership
	Take []string `json:"take"`
}

// The effect of a plan on a node.
type PlannedNodeLoad struct {
	// The estimated load after the planned moves
	After NodeLoad `json:"after"`
	// The measured load. Moves in progress count as done
	Before NodeLoad `json:"before"`
	// The node's name
	Node string `json:"node"`
}

// The address of a company or a person.
type PostalAddress struct {
	// Street and number.
	Address string `json:"address"`
	// The city, town or village.
	City string `json:"city"`
	// ISO 3166-1 alpha-2.
	Country string `json:"country"`
	// The postcode, in places that have one.
	Postcode string `json:"postcode,omitempty"`
}

// A price that staff has agreed with the guest.
type PriceAgreement struct {
	// In minor units, with the taxes that are part of the total. Extras are added to it.
	Amount int64 `json:"amount"`
	// A sealed offer as for `changeReservation`, if the price is for other dates or rooms than those that are
	// booked.
	Offer string `json:"offer,omitempty"`
	// The unit of `amount`.
	Per AgreedPriceUnit `json:"per"`
	// Of a reservation with several rooms: the only one whose price changes.
	StayID string `json:"stay_id,omitempty"`
}

// A part of the price of a night.
type PricePart string

const (
	PricePartAll   PricePart = "all"
	PricePartRoom  PricePart = "room"
	PricePartMeals PricePart = "meals"
	PricePartOther PricePart = "other"
)

// The result of an erasure.
type PrivacyErasure struct {
	// Whether an account was closed
	AccountClosed bool `json:"account_closed"`
	// The number of guest records that were removed
	GuestRecordCount int64 `json:"guest_record_count"`
	// The data that stays
	Kept []PrivacyKept `json:"kept"`
	// The number of payments that were anonymised
	PaymentCount int64 `json:"payment_count"`
	// The number of stays from whose entries in the guest register one person was removed
	RegisterEntryCount int64 `json:"register_entry_count"`
	// The number of reservations that were anonymised
	ReservationCount int64 `json:"reservation_count"`
	// The number of reviews that were removed
	ReviewCount int64 `json:"review_count"`
}

// The personal data of one person.
type PrivacyExport struct {
	// The bookings from portals that wait for a hotel's staff
	ChannelMessages []ExportedMessage `json:"channel_messages"`
	// The enquiries that hotels have not answered
	Enquiries []ExportedEnquiry `json:"enquiries"`
	// The reservations in which another address has replaced this one
	FormerReservationIds []string `json:"former_reservation_ids"`
	// The person's records at hotels
	GuestRecords []ExportedGuest `json:"guest_records"`
	// The hotels to whose staff the address is invited
	InvitedHotelIds []string `json:"invited_hotel_ids"`
	// Whether an account has requested the address as its new one
	IsPendingAddress bool `json:"is_pending_address"`
	// The guest's rooms in the reservations of other people. For a person in the guest register, their entries
	OtherReservations []ExportedRooms `json:"other_reservations"`
	// The payments of the reservations, and all others that were made under this address
	Payments []ExportedPayment `json:"payments"`
	// The reservations with this address, and those that the account or the guest has made, the oldest first
	Reservations []ExportedReservation `json:"reservations"`
	// The reviews of the stays
	Reviews []Review `json:"reviews"`
	// The account with this address. Absent for the managers of hotels
	User *ExportedAccount `json:"user,omitempty"`
}

// Data that an erasure leaves.
type PrivacyKept struct {
	// The data, and why it stays
	Description string `json:"description"`
	// The guest record that stays
	GuestID string `json:"guest_id,omitempty"`
	// The kind of data that an erasure leaves.
	Kind PrivacyKeptKind `json:"kind"`
	// The reservation that it belongs to
	ReservationID string `json:"reservation_id,omitempty"`
	// The last day on which it is kept. Absent if there is none
	Until string `json:"until,omitempty"`
}

// The kind of data that an erasure leaves.
type PrivacyKeptKind string

const (
	PrivacyKeptKindDocuments    PrivacyKeptKind = "documents"
	PrivacyKeptKindRegister     PrivacyKeptKind = "register"
	PrivacyKeptKindOtherBooking PrivacyKeptKind = "other_booking"
	PrivacyKeptKindCompany      PrivacyKeptKind = "company"
	PrivacyKeptKindGuestRecord  PrivacyKeptKind = "guest_record"
	PrivacyKeptKindReferences   PrivacyKeptKind = "references"
	PrivacyKeptKindAmounts      PrivacyKeptKind = "amounts"
	PrivacyKeptKindBackups      PrivacyKeptKind = "backups"
)

// The person whose data is meant: either `email` or `guest_id`.
type PrivacyRequest struct {
	// With `email`: all people who use the address
	All *bool `json:"all,omitempty"`
	// The email address, regardless of case
	Email string `json:"email,omitempty"`
	// The guest's record at one hotel. It reaches the reservations that the guest has made there, and the guest's
	// rooms in those of others, but no account. Or the id of a person in the guest register, from `listGuests` with
	// `in_register`
	GuestID string `json:"guest_id,omitempty"`
	// With `email`: only the person with this name, among several who use the address. It reaches no account
	Name string `json:"name,omitempty"`
}

// What went wrong: the last part of the type of a problem.
type ProblemCode string

const (
	ProblemCodeAddressTaken            ProblemCode = "address-taken"
	ProblemCodeAlreadyMoving           ProblemCode = "already-moving"
	ProblemCodeAlreadyPaid             ProblemCode = "already-paid"
	ProblemCodeAlreadyReviewed         ProblemCode = "already-reviewed"
	ProblemCodeBadCursor               ProblemCode = "bad-cursor"
	ProblemCodeBadLink                 ProblemCode = "bad-link"
	ProblemCodeBadRequest              ProblemCode = "bad-request"
	ProblemCodeBadSignature            ProblemCode = "bad-signature"
	ProblemCodeBadTemplate             ProblemCode = "bad-template"
	ProblemCodeCancellationClosed      ProblemCode = "cancellation-closed"
	ProblemCodeChangeClosed            ProblemCode = "change-closed"
	ProblemCodeChangedLater            ProblemCode = "changed-later"
	ProblemCodeClientError             ProblemCode = "client-error"
	ProblemCodeClientRevoked           ProblemCode = "client-revoked"
	ProblemCodeConflict                ProblemCode = "conflict"
	ProblemCodeCurrencyInUse           ProblemCode = "currency-in-use"
	ProblemCodeDataMismatch            ProblemCode = "data-mismatch"
	ProblemCodeDataStillNeeded         ProblemCode = "data-still-needed"
	ProblemCodeDiskTooFull             ProblemCode = "disk-too-full"
	ProblemCodeDocumentTooLarge        ProblemCode = "document-too-large"
	ProblemCodeEmailCodeRequired       ProblemCode = "email-code-required"
	ProblemCodeEventsRemoved           ProblemCode = "events-removed"
	ProblemCodeExpectationFailed       ProblemCode = "expectation-failed"
	ProblemCodeFixed                   ProblemCode = "fixed"
	ProblemCodeForbidden               ProblemCode = "forbidden"
	ProblemCodeGone                    ProblemCode = "gone"
	ProblemCodeGroupNotFounded         ProblemCode = "group-not-founded"
	ProblemCodeGuestErased             ProblemCode = "guest-erased"
	ProblemCodeHeadersTooLarge         ProblemCode = "headers-too-large"
	ProblemCodeIdempotencyKeyReused    ProblemCode = "idempotency-key-reused"
	ProblemCodeInactive                ProblemCode = "inactive"
	ProblemCodeInsufficientScope       ProblemCode = "insufficient-scope"
	ProblemCodeInternal                ProblemCode = "internal"
	ProblemCodeInvalidRequest          ProblemCode = "invalid-request"
	ProblemCodeInventoryBelowTaken     ProblemCode = "inventory-below-taken"
	ProblemCodeLastKey                 ProblemCode = "last-key"
	ProblemCodeLastOperator            ProblemCode = "last-operator"
	ProblemCodeLineReferenceTaken      ProblemCode = "line-reference-taken"
	ProblemCodeLinkReplaced            ProblemCode = "link-replaced"
	ProblemCodeLostPeriodOpen          ProblemCode = "lost-period-open"
	ProblemCodeMethodNotAllowed        ProblemCode = "method-not-allowed"
	ProblemCodeNoClientSecret          ProblemCode = "no-client-secret"
	ProblemCodeNoPlace                 ProblemCode = "no-place"
	ProblemCodeNoProcesses             ProblemCode = "no-processes"
	ProblemCodeNoReceipt               ProblemCode = "no-receipt"
	ProblemCodeNoSpareReplica          ProblemCode = "no-spare-replica"
	ProblemCodeNoSuchCity              ProblemCode = "no-such-city"
	ProblemCodeNodeCordoned            ProblemCode = "node-cordoned"
	ProblemCodeNodeDown                ProblemCode = "node-down"
	ProblemCodeNotAUser                ProblemCode = "not-a-user"
	ProblemCodeNotAcceptable           ProblemCode = "not-acceptable"
	ProblemCodeNotAnOauthClient        ProblemCode = "not-an-oauth-client"
	ProblemCodeNotFound                ProblemCode = "not-found"
	ProblemCodeNotFounded              ProblemCode = "not-founded"
	ProblemCodeNotInvoiceable          ProblemCode = "not-invoiceable"
	ProblemCodeNotLost                 ProblemCode = "not-lost"
	ProblemCodeNotPayable              ProblemCode = "not-payable"
	ProblemCodeNotRefundable           ProblemCode = "not-refundable"
	ProblemCodeNotReinstatable         ProblemCode = "not-reinstatable"
	ProblemCodeNotReversible           ProblemCode = "not-reversible"
	ProblemCodeNotSplittable           ProblemCode = "not-splittable"
	ProblemCodeNotVoidable             ProblemCode = "not-voidable"
	ProblemCodeOfferExpired            ProblemCode = "offer-expired"
	ProblemCodeOneNode                 ProblemCode = "one-node"
	ProblemCodeOneNodeAtATime          ProblemCode = "one-node-at-a-time"
	ProblemCodeOverstayed              ProblemCode = "overstayed"
	ProblemCodeOwnClient               ProblemCode = "own-client"
	ProblemCodeOwnRole                 ProblemCode = "own-role"
	ProblemCodePaymentDisputed         ProblemCode = "payment-disputed"
	ProblemCodePaymentOpen             ProblemCode = "payment-open"
	ProblemCodePaymentRequired         ProblemCode = "payment-required"
	ProblemCodePlacementRule           ProblemCode = "placement-rule"
	ProblemCodePreconditionFailed      ProblemCode = "precondition-failed"
	ProblemCodeQuorumAtRisk            ProblemCode = "quorum-at-risk"
	ProblemCodeRateLimited             ProblemCode = "rate-limited"
	ProblemCodeReferenceTaken          ProblemCode = "reference-taken"
	ProblemCodeRefundNotFailed         ProblemCode = "refund-not-failed"
	ProblemCodeRefundTooLarge          ProblemCode = "refund-too-large"
	ProblemCodeReplicaBehind           ProblemCode = "replica-behind"
	ProblemCodeRequestTimeout          ProblemCode = "request-timeout"
	ProblemCodeRoomTaken               ProblemCode = "room-taken"
	ProblemCodeSandboxOnly             ProblemCode = "sandbox-only"
	ProblemCodeSeveralPeople           ProblemCode = "several-people"
	ProblemCodeSoldOut                 ProblemCode = "sold-out"
	ProblemCodeStaleSignIn             ProblemCode = "stale-sign-in"
	ProblemCodeStaleSignature          ProblemCode = "stale-signature"
	ProblemCodeStayInThePast           ProblemCode = "stay-in-the-past"
	ProblemCodeStayRestricted          ProblemCode = "stay-restricted"
	ProblemCodeStopSell                ProblemCode = "stop-sell"
	ProblemCodeTestClockExists         ProblemCode = "test-clock-exists"
	ProblemCodeTooLarge                ProblemCode = "too-large"
	ProblemCodeTooLateToCancel         ProblemCode = "too-late-to-cancel"
	ProblemCodeTooManyAttempts         ProblemCode = "too-many-attempts"
	ProblemCodeTooManyEnquiries        ProblemCode = "too-many-enquiries"
	ProblemCodeTooManyHolds            ProblemCode = "too-many-holds"
	ProblemCodeTooManyInvitations      ProblemCode = "too-many-invitations"
	ProblemCodeTooManyWebhookEndpoints ProblemCode = "too-many-webhook-endpoints"
	ProblemCodeUnauthenticated         ProblemCode = "unauthenticated"
	ProblemCodeUnavailable             ProblemCode = "unavailable"
	ProblemCodeUnprocessable           ProblemCode = "unprocessable"
	ProblemCodeUnsupportedMediaType    ProblemCode = "unsupported-media-type"
	ProblemCodeUnverifiedAddress       ProblemCode = "unverified-address"
	ProblemCodeUpgradeBlocked          ProblemCode = "upgrade-blocked"
	ProblemCodeUpgradeNotCancellable   ProblemCode = "upgrade-not-cancellable"
	ProblemCodeUriTooLong              ProblemCode = "uri-too-long"
	ProblemCodeWebhookEndpointDisabled ProblemCode = "webhook-endpoint-disabled"
	ProblemCodeWrongDay                ProblemCode = "wrong-day"
	ProblemCodeWrongNode               ProblemCode = "wrong-node"
	ProblemCodeWrongPassword           ProblemCode = "wrong-password"
	ProblemCodeWrongPlace              ProblemCode = "wrong-place"
	ProblemCodeWrongStatus             ProblemCode = "wrong-status"
)

// A discount on rooms for guests who know its code. It has either `percent` or `amount`.
type Promotion struct {
	// The discount for each room and night, in minor units.
	Amount *int64 `json:"amount,omitempty"`
	// The last day on which the code can be used, local to the hotel.
	BookUntil string `json:"book_until,omitempty"`
	// Letters, digits, `-` and `_`. Case does not matter.
	Code string `json:"code"`
	// The most reservations that can have the code. Holds count, and those that are cancelled or expire give their
	// use back.
	MaxUses *int32 `json:"max_uses,omitempty"`
	// The fewest nights of the stay.
	MinStay *int32 `json:"min_stay,omitempty"`
	// The discount in percent.
	Percent *float64 `json:"percent,omitempty"`
	// The first day or night.
	ValidFrom string `json:"valid_from,omitempty"`
	// The last day or night.
	ValidUntil string `json:"valid_until,omitempty"`
	// Only these days of the week, or the nights that begin on them. Absent: all.
	Weekdays []Weekday `json:"weekdays,omitempty"`
}

// One page of a list.
type PromotionPage struct {
	// The items of this page.
	Items []Promotion `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// Changes. Absent members are unchanged.
type PromotionUpdate struct {
	// The discount for each room and night, in minor units.
	Amount *Nullable[int64] `json:"amount,omitempty"`
	// The last day on which the code can be used, local to the hotel.
	BookUntil *Nullable[string] `json:"book_until,omitempty"`
	// Letters, digits, `-` and `_`. Case does not matter.
	Code *string `json:"code,omitempty"`
	// The most reservations that can have the code. Holds count, and those that are cancelled or expire give their
	// use back.
	MaxUses *Nullable[int32] `json:"max_uses,omitempty"`
	// The fewest nights of the stay.
	MinStay *Nullable[int32] `json:"min_stay,omitempty"`
	// The discount in percent.
	Percent *Nullable[float64] `json:"percent,omitempty"`
	// The first day or night.
	ValidFrom *Nullable[string] `json:"valid_from,omitempty"`
	// The last day or night.
	ValidUntil *Nullable[string] `json:"valid_until,omitempty"`
	// Only these days of the week, or the nights that begin on them. Absent: all.
	Weekdays *[]Weekday `json:"weekdays,omitempty"`
}

// A rate plan: the conditions of a stay.
type RatePlan struct {
	// The cancellation policy.
	Cancellation CancellationRule `json:"cancellation"`
	// The id.
	ID string `json:"id"`
	// The meals in the price. Omitted if the hotel does not state them.
	MealPlan MealPlan `json:"meal_plan,omitempty"`
	// The name.
	Name string `json:"name"`
	// The payment terms.
	Payment PaymentRule `json:"payment"`
}

// The restrictions that the calendar has for one rate plan on a day, in addition to those of the room type.
type RatePlanRestriction struct {
	// Whether the night is closed for sale.
	Closed bool `json:"closed"`
	// Whether the day is closed to arrival.
	ClosedToArrival bool `json:"closed_to_arrival"`
	// Whether the day is closed to departure.
	ClosedToDeparture bool `json:"closed_to_departure"`
	// The maximum stay of guests who arrive on this day, in nights.
	MaxStay *int32 `json:"max_stay,omitempty"`
	// The minimum stay of guests who arrive on this day, in nights.
	MinStay int32 `json:"min_stay"`
	// The rate plan.
	RatePlanID string `json:"rate_plan_id"`
}

// Changes to the restrictions of one rate plan. Absent members are unchanged.
type RatePlanRestrictionUpdate struct {
	// Whether the nights are closed for sale.
	Closed *bool `json:"closed,omitempty"`
	// Whether these days are closed to arrival.
	ClosedToArrival *bool `json:"closed_to_arrival,omitempty"`
	// Whether these days are closed to departure.
	ClosedToDeparture *bool `json:"closed_to_departure,omitempty"`
	// The maximum stay of guests who arrive on these days, in nights; 0 removes it.
	MaxStay *int32 `json:"max_stay,omitempty"`
	// The minimum stay of guests who arrive on these days, in nights.
	MinStay *int32 `json:"min_stay,omitempty"`
	// The rate plan.
	RatePlanID string `json:"rate_plan_id"`
}

// The object after the event.
type RatesEventData struct {
	// The prices and restrictions of a room type.
	Object EventRates `json:"object"`
}

// The open items of all companies of a hotel.
type ReceivablesReport struct {
	// The sums of all companies.
	Ages OpenAmounts `json:"ages"`
	// Those with open items, the highest balance first.
	Companies []CompanyReceivables `json:"companies"`
	// The local date today.
	Date string `json:"date"`
}

// A charge in an export.
type RecordCharge struct {
	// With its taxes.
	Amount int64 `json:"amount"`
	// The business date.
	Date string `json:"date"`
	// The name of an item or an extra; otherwise a text in English.
	Description string `json:"description"`
	// Its subject.
	Kind RecordChargeKind `json:"kind"`
	// The number of items.
	Quantity int32 `json:"quantity"`
	// Why staff has posted a discount, a waiver or a write-off.
	Reason string `json:"reason,omitempty"`
	// The `reference` with which it was posted.
	Reference string `json:"reference,omitempty"`
	// The taxes in `amount`.
	Taxes []RecordTax `json:"taxes"`
}

// The subject of a charge in an export.
type RecordChargeKind string

const (
	RecordChargeKindItem              RecordChargeKind = "item"
	RecordChargeKindExtra             RecordChargeKind = "extra"
	RecordChargeKindDiscount          RecordChargeKind = "discount"
	RecordChargeKindChangeFee         RecordChargeKind = "change_fee"
	RecordChargeKindCancellationFee   RecordChargeKind = "cancellation_fee"
	RecordChargeKindNoShowFee         RecordChargeKind = "no_show_fee"
	RecordChargeKindEarlyDepartureFee RecordChargeKind = "early_departure_fee"
	RecordChargeKindTaxWaiver         RecordChargeKind = "tax_waiver"
	RecordChargeKindWriteOff          RecordChargeKind = "write_off"
)

// A booked extra in an export.
type RecordExtra struct {
	// The price of one item and charge, as it was booked.
	Amount int64 `json:"amount"`
	// The number of daily charges.
	ChargeCount int32 `json:"charge_count"`
	// The date of the first charge.
	From string `json:"from"`
	// Its name on the price list.
	Name string `json:"name"`
	// The number of items or persons.
	Quantity int32 `json:"quantity"`
	// For an extra of one room: the position of that room in `stays`, from 0.
	StayIndex *int32 `json:"stay_index,omitempty"`
}

// The guest of a reservation in an export.
type RecordGuest struct {
	// The country of residence.
	Country string `json:"country,omitempty"`
	// The email address.
	Email string `json:"email,omitempty"`
	// The language of mails and documents.
	Language string `json:"language,omitempty"`
	// The full name.
	Name string `json:"name"`
	// The phone number.
	Phone string `json:"phone,omitempty"`
}

// An invoice of a reservation in an export.
type RecordInvoice struct {
	// The positions of its other charges in `charges`, from 0.
	ChargeIndexes []int64 `json:"charge_indexes"`
	// Its date.
	IssuedOn string `json:"issued_on"`
	// Its number.
	Number string `json:"number"`
	// Whether its buyer has time to pay.
	OnAccount bool `json:"on_account"`
	// The amount that is not paid.
	Open Money `json:"open"`
	// The nights whose rooms are on it.
	RoomNights []string `json:"room_nights"`
	// The nights whose tourist taxes are on it.
	TaxNights []string `json:"tax_nights"`
}

// A note in an export.
type RecordNote struct {
	// When it was written.
	At time.Time `json:"at"`
	// The user or client that wrote it.
	By string `json:"by"`
	// The note.
	Text string `json:"text"`
}

// A payment in an export.
type RecordPayment struct {
	// Negative for a refund.
	Amount int64 `json:"amount"`
	// The business date.
	Date string `json:"date"`
	// As in reports.
	PaymentMethod string `json:"payment_method"`
}

// The money of a booking in an export that is not yet settled with its portal.
type RecordPortal struct {
	// The part of the payments that the portal has collected and still owes.
	Collected Money `json:"collected"`
	// The commission that the hotel still owes.
	Commission Money `json:"commission"`
	// Whether the portal's virtual card is still to be charged.
	HasVirtualCard bool `json:"has_virtual_card"`
}

// A review in an export.
type RecordReview struct {
	// The name under which it is published.
	Author string `json:"author"`
	// From 1 to 10.
	Score int32 `json:"score"`
	// Empty if the guest only rated the stay.
	Text string `json:"text"`
	// Empty if there is none.
	Title string `json:"title"`
	// When it was written.
	WrittenAt time.Time `json:"written_at"`
}

// One room of a reservation in an export.
type RecordStay struct {
	// The number of adults.
	Adults int32 `json:"adults"`
	// The date of arrival.
	CheckIn string `json:"check_in"`
	// The date of departure: as booked, unless the guests have left early. That of the arrival for a day use.
	CheckOut string `json:"check_out"`
	// The age of each child.
	Children []int32 `json:"children"`
	// The name of its guest, if that is not the guest who has booked.
	GuestName string `json:"guest_name,omitempty"`
	// The price of each night, without the taxes that are added.
	NightAmounts []int64 `json:"night_amounts"`
	// The number of its room on each night, if it has changed rooms.
	NightRoomNumbers []string `json:"night_room_numbers,omitempty"`
	// The name of the room type of each night, if any night is in another than the booked one.
	NightRoomTypeNames []string `json:"night_room_type_names,omitempty"`
	// The name of the rate plan; by default the first.
	RatePlanName string `json:"rate_plan_name,omitempty"`
	// Its entry in the guest register.
	Registration *RegistrationForm `json:"registration,omitempty"`
	// The number of the room of its last night.
	RoomNumber string `json:"room_number,omitempty"`
	// The name of the room type that is booked.
	RoomTypeName string `json:"room_type_name"`
	// Its own status.
	Status StayStatus `json:"status"`
	// The price of all nights, with all taxes other than those that are paid at the hotel. A room that was cancelled
	// alone has no added taxes.
	Total Money `json:"total"`
}

// A tax in a charge of an export.
type RecordTax struct {
	// The tax.
	Amount int64 `json:"amount"`
	// Whether prices include it.
	Included bool `json:"included"`
	// Its name.
	Name string `json:"name"`
	// The rate; absent for an amount for each person.
	Percent *float64 `json:"percent,omitempty"`
	// The amount on which it is due.
	TaxableAmount int64 `json:"taxable_amount"`
}

// A refund.
type Refund struct {
	// In minor units.
	Amount int64 `json:"amount"`
	// When it was requested.
	CreatedAt time.Time `json:"created_at"`
	// The currency code (ISO 4217), such as `EUR`.
	Currency string `json:"currency"`
	// `ref_…`
	ID string `json:"id"`
	// The payment.
	PaymentID string `json:"payment_id"`
	// `cancelled`, `too_late`, `bank_mismatch`, `booking_lost`, `at_bank` for one made in the bank's dashboard, or
	// the text entered by staff.
	Reason string `json:"reason"`
	// The refund that replaces this one, which failed.
	RetryID string `json:"retry_id,omitempty"`
	// When it succeeded or failed.
	SettledAt *time.Time `json:"settled_at,omitempty"`
	// How staff paid the guest, because the bank could not.
	SettledOtherwise string `json:"settled_otherwise,omitempty"`
	// The payment method with which it was settled.
	SettledWith string `json:"settled_with,omitempty"`
	// The status of a refund.
	Status RefundStatus `json:"status"`
	// Whether it failed and is not owed any more, because the payer's credit is used up.
	Withdrawn bool `json:"withdrawn"`
}

// A refund to create.
type RefundCreate struct {
	// Confirms a payout of more cash than the cash book has.
	AllowOverdraft *bool `json:"allow_overdraft,omitempty"`
	// In minor units of the payment's currency; by default all that is left.
	Amount *int64 `json:"amount,omitempty"`
	// The meaning of the part that exceeds the payer's credit. It is required if there is such a part, unless there
	// are `line_numbers`.
	BeyondCredit BeyondCredit `json:"beyond_credit,omitempty"`
	// The folio's charges that the discount lowers. It then takes back exactly their taxes, and `amount` is by
	// default all that is left of them. Without them, it lowers the payer's nights first.
	LineNumbers []int32 `json:"line_numbers,omitempty"`
	// How staff pays out a payment that the hotel has taken itself or has imported: not `card`. By default the
	// payment's own method.
	PaymentMethod string `json:"payment_method,omitempty"`
	// The reason, which the guest reads.
	Reason string `json:"reason,omitempty"`
}

// The object after the event.
type RefundEventData struct {
	// A refund.
	Object EventRefund `json:"object"`
}

// The meaning of a refund that was made in the bank's dashboard.
type RefundExplain struct {
	// `discount` lowers the charges by the refund. With `due_again`, the payer owes it.
	BeyondCredit BeyondCredit `json:"beyond_credit"`
	// One of the reservation's `unexplained_refunds`.
	PaymentID string `json:"payment_id"`
	// Only staff reads it, and it is erased with the guest.
	Reason string `json:"reason,omitempty"`
}

// A refund receipt. It confirms a refund and states no tax, unlike the credit note that cancels an invoice.
type RefundReceipt struct {
	// The amount of the refund, in minor units.
	Amount int64 `json:"amount"`
	// The currency code (ISO 4217), such as `EUR`.
	Currency string `json:"currency"`
	// When it was issued.
	IssuedAt time.Time `json:"issued_at"`
	// `RF-000123`, consecutive for each hotel. After a restore or recovery a new series begins:
	// `RF-20270601093000-000001`.
	Number string `json:"number"`
	// The refund that it documents.
	RefundID string `json:"refund_id"`
	// The refund receipt that this one reverses, because the bank returned the money of the refund.
	ReversesReceiptNumber string `json:"reverses_receipt_number,omitempty"`
}

// One page of a list.
type RefundReceiptPage struct {
	// The items of this page.
	Items []RefundReceipt `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// How a guest was paid in another way.
type RefundSettle struct {
	// For example `Bank transfer of 24 November`.
	Note string `json:"note"`
	// The way in which the money went out, for the books: not `card`. By default that of a payment at the hotel, or
	// else `bank_transfer`.
	PaymentMethod string `json:"payment_method,omitempty"`
}

// The status of a refund.
type RefundStatus string

const (
	RefundStatusPending   RefundStatus = "pending"
	RefundStatusSucceeded RefundStatus = "succeeded"
	RefundStatusFailed    RefundStatus = "failed"
)

// A stay in the guest register.
type RegisterEntry struct {
	// Its booking number.
	BookingNumber string `json:"booking_number"`
	// The date of arrival.
	CheckIn string `json:"check_in"`
	// The day on which its guests leave, or have left.
	CheckOut string `json:"check_out"`
	// The people in the room.
	People []RegisteredPerson `json:"people"`
	// The reservation.
	ReservationID string `json:"reservation_id"`
	// The number on the door of its first night. Absent if the stay has no room.
	RoomNumber string `json:"room_number,omitempty"`
	// The stay.
	StayID string `json:"stay_id"`
}

// One page of a list.
type RegisterEntryPage struct {
	// The items of this page.
	Items []RegisterEntry `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// The details that the guest register has of each person besides the names, and how long it keeps them. A detail
// that is asked for is required, and one that is not asked for is not stored.
type RegisterSettings struct {
	// Whether it asks for the home address.
	AsksAddress *bool `json:"asks_address,omitempty"`
	// Whether it asks for the date of birth.
	AsksBirthDate *bool `json:"asks_birth_date,omitempty"`
	// Whether it asks for the place of birth.
	AsksBirthPlace *bool `json:"asks_birth_place,omitempty"`
	// Whether it asks for an identity document: of each adult, or without dates of birth, of the first person in a
	// room.
	AsksDocument *bool `json:"asks_document,omitempty"`
	// Whether it asks where a document was issued.
	AsksIssuePlace *bool `json:"asks_issue_place,omitempty"`
	// Whether it asks for the nationality.
	AsksNationality *bool `json:"asks_nationality,omitempty"`
	// Whether it asks for a second family name, as in Spain. It is never required, because many people have none.
	AsksSecondFamilyName *bool `json:"asks_second_family_name,omitempty"`
	// Whether it asks for the sex.
	AsksSex *bool `json:"asks_sex,omitempty"`
	// Whether it asks for a document's support number. It is required only for Spanish identity cards and residence
	// permits.
	AsksSupportNumber *bool `json:"asks_support_number,omitempty"`
	// Whether only the first person in a room needs a document, as the head of a party in Italy.
	FirstDocumentOnly *bool `json:"first_document_only,omitempty"`
	// Whether entries stay for these months even if the guest's data is erased on request.
	OutlivesErasure *bool `json:"outlives_erasure,omitempty"`
	// Entries are removed so many months after the departure. A change also applies to existing ones, within a day.
	RetentionMonths *int32 `json:"retention_months,omitempty"`
}

// Changes. Absent members are unchanged.
type RegisterSettingsUpdate struct {
	// Whether it asks for the home address.
	AsksAddress *bool `json:"asks_address,omitempty"`
	// Whether it asks for the date of birth.
	AsksBirthDate *bool `json:"asks_birth_date,omitempty"`
	// Whether it asks for the place of birth.
	AsksBirthPlace *bool `json:"asks_birth_place,omitempty"`
	// Whether it asks for an identity document: of each adult, or without dates of birth, of the first person in a
	// room.
	AsksDocument *bool `json:"asks_document,omitempty"`
	// Whether it asks where a document was issued.
	AsksIssuePlace *bool `json:"asks_issue_place,omitempty"`
	// Whether it asks for the nationality.
	AsksNationality *bool `json:"asks_nationality,omitempty"`
	// Whether it asks for a second family name, as in Spain. It is never required, because many people have none.
	AsksSecondFamilyName *bool `json:"asks_second_family_name,omitempty"`
	// Whether it asks for the sex.
	AsksSex *bool `json:"asks_sex,omitempty"`
	// Whether it asks for a document's support number. It is required only for Spanish identity cards and residence
	// permits.
	AsksSupportNumber *bool `json:"asks_support_number,omitempty"`
	// Whether only the first person in a room needs a document, as the head of a party in Italy.
	FirstDocumentOnly *bool `json:"first_document_only,omitempty"`
	// Whether entries stay for these months even if the guest's data is erased on request.
	OutlivesErasure *bool `json:"outlives_erasure,omitempty"`
	// Entries are removed so many months after the departure. A change also applies to existing ones, within a day.
	RetentionMonths *int32 `json:"retention_months,omitempty"`
}

// A person in the guest register. The hotel's `guest_register` decides which details are required; the others
// are not stored.
type RegisteredPerson struct {
	// The town of birth, with its province or its country.
	BirthPlace string `json:"birth_place,omitempty"`
	// The date of birth.
	BornOn string `json:"born_on,omitempty"`
	// All family names, or the first if there is a `second_family_name`.
	FamilyName string `json:"family_name"`
	// All given names. Empty for a person with one name, which is the `family_name`.
	GivenName string `json:"given_name"`
	// The home address. Absent: that of the first person.
	Home *PostalAddress `json:"home,omitempty"`
	// A passport or a similar document.
	IdentityDocument *IdentityDocument `json:"identity_document,omitempty"`
	// The country of the nationality, as a code of ISO 3166-1 alpha-2.
	Nationality string `json:"nationality,omitempty"`
	// The second family name, as in Spain.
	SecondFamilyName string `json:"second_family_name,omitempty"`
	// A person's sex, as in their document. Passports show `unspecified` as X.
	Sex Sex `json:"sex,omitempty"`
}

// The result of a registration. It does not reveal whether the address had an account.
type Registration struct {
	// The email address
	Email string `json:"email"`
	// Always `verification_sent`
	Status string `json:"status"`
}

// The people in one room.
type RegistrationForm struct {
	// At most as many as the room is booked for. The first signs the form.
	People []RegisteredPerson `json:"people"`
}

// The action to take on a parked row.
type ReleaseAction string

const (
	ReleaseActionRetry ReleaseAction = "retry"
	ReleaseActionSkip  ReleaseAction = "skip"
)

// A replica that remains on a drained node.
type RemainingReplica struct {
	// `reservations/0`
	Group string `json:"group"`
	// Voters that can be reached once the node has stopped
	Live int32 `json:"live"`
	// Voters needed for a quorum
	Needed int32 `json:"needed"`
	// Voters of the group
	Voters int32 `json:"voters"`
	// Why no other node can take it
	Why string `json:"why"`
}

// The meaning of rows with the same number, dates and room type.
type RepeatedRows string

const (
	RepeatedRowsRooms       RepeatedRows = "rooms"
	RepeatedRowsInstalments RepeatedRows = "instalments"
	RepeatedRowsPayments    RepeatedRows = "payments"
	RepeatedRowsCopies      RepeatedRows = "copies"
)

// A replica.
type Replica struct {
	// Index of the last log entry that it has applied
	Applied int64 `json:"applied"`
	// Size on disk in bytes
	Bytes int64 `json:"bytes"`
	// Lag behind the leader, in log entries
	Lag int64 `json:"lag"`
	// Index of the last log entry that it stores. Without a leader, the replica with the highest index has the most
	// entries
	LastLog int64 `json:"last_log"`
	// Its node
	Node string `json:"node"`
	// Restarts after failures
	Restarts int64 `json:"restarts"`
	// Voter or learner
	Role ReplicaRole `json:"role"`
	// Whether it can be reached
	Up bool `json:"up"`
}

// A move.
type ReplicaMove struct {
	// Bytes that were transferred
	BytesDone int64 `json:"bytes_done"`
	// Bytes to transfer, approximately
	BytesTotal int64 `json:"bytes_total"`
	// Whether it can still be cancelled
	Cancellable bool `json:"cancellable"`
	// The reason for its failure, cancellation or delay
	Detail string `json:"detail,omitempty"`
	// When it ended
	EndedAt *time.Time `json:"ended_at,omitempty"`
	// The node that the replica or leadership leaves; absent if a replica is only added
	FromNode string `json:"from_node,omitempty"`
	// `reservations/0`
	Group string `json:"group"`
	// Its id
	ID string `json:"id"`
	// Lag of the new replica, in log entries
	Lag int64 `json:"lag"`
	// Whether only leadership moves
	LeaderOnly bool `json:"leader_only"`
	// All nodes that a replica or leadership leaves
	Leave []string `json:"leave"`
	// The phase of a move. The last three are final.
	Phase MovePhase `json:"phase"`
	// Why it was created: a request, a drain, a lost node, …
	Reason string `json:"reason"`
	// The caller that requested it
	RequestedBy string `json:"requested_by"`
	// Estimated remaining time in seconds
	SecondsLeft *int64 `json:"seconds_left,omitempty"`
	// When it was created
	StartedAt time.Time `json:"started_at"`
	// All nodes that take a replica or leadership: a group that grows may get several replicas in one move
	Take []string `json:"take"`
	// The node that the replica or leadership moves to; absent if a replica is only removed
	ToNode string `json:"to_node,omitempty"`
}

// A request to move a replica or leadership.
type ReplicaMoveCreate struct {
	// The node that it leaves; chosen by the directory if absent
	FromNode string `json:"from_node,omitempty"`
	// `reservations/0`
	Group string `json:"group"`
	// Whether only leadership moves
	LeaderOnly *bool `json:"leader_only,omitempty"`
	// The node that takes the replica or leadership
	ToNode string `json:"to_node"`
}

// One page of a list.
type ReplicaMovePage struct {
	// The items of this page.
	Items []ReplicaMove `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// The role of a replica in its group.
type ReplicaRole string

const (
	ReplicaRoleVoter   ReplicaRole = "voter"
	ReplicaRoleLearner ReplicaRole = "learner"
)

// The guests from one country.
type ReportCountry struct {
	// People whose first night is in the period.
	Arrivals int64 `json:"arrivals"`
	// Absent if it is not known.
	Country string `json:"country,omitempty"`
	// One for each person and night.
	GuestNights int64 `json:"guest_nights"`
}

// The money that came in one way.
type ReportPayments struct {
	// `card`, `cash`, `card_terminal`, `bank_transfer` or `paid_elsewhere`.
	PaymentMethod string `json:"payment_method"`
	// The sum of the payments, in minor units.
	ReceivedAmount int64 `json:"received_amount"`
	// The sum of the refunds, in minor units.
	RefundedAmount int64 `json:"refunded_amount"`
}

// The sums of a period. Revenue is without taxes, and after discounts.
type ReportPeriod struct {
	// The average daily rate: `room_revenue` for each room sold, without `unpriced_rooms`.
	Adr Balance `json:"adr"`
	// By country of residence, the most nights first.
	Countries []ReportCountry `json:"countries"`
	// Fees, such as for cancellations and no-shows.
	FeeRevenue Balance `json:"fee_revenue"`
	// One for each person and night.
	GuestNights int64 `json:"guest_nights"`
	// The meals in the price of nights.
	MealRevenue Balance `json:"meal_revenue"`
	// `rooms_sold` in percent of `rooms_available`.
	OccupancyPercent float64 `json:"occupancy_percent"`
	// Extras and incidentals.
	OtherRevenue Balance `json:"other_revenue"`
	// By method.
	Payments []ReportPayments `json:"payments"`
	// `room_revenue` for each available room.
	Revpar Balance `json:"revpar"`
	// Nights without their meals, and day use.
	RoomRevenue Balance `json:"room_revenue"`
	// By room type, the highest revenue first.
	RoomTypes []ReportRoomType `json:"room_types"`
	// The inventory, without rooms that are out of order.
	RoomsAvailable int64 `json:"rooms_available"`
	// The rooms that are out of order.
	RoomsClosed int64 `json:"rooms_closed"`
	// Without holds, cancellations, no-shows and day use.
	RoomsSold int64 `json:"rooms_sold"`
	// An amount of money that can be negative.
	ServiceCharges Balance `json:"service_charges"`
	// By source, the highest revenue first.
	Sources []ReportSource `json:"sources"`
	// By kind and rate, without tourist taxes.
	Taxes []ReportTax `json:"taxes"`
	// Rooms, meals, other revenue, fees and service charges.
	TotalRevenue Balance `json:"total_revenue"`
	// The tourist taxes of the nights.
	TouristTaxes []ReportTouristTax `json:"tourist_taxes"`
	// The rooms sold whose price is unknown or 0.
	UnpricedRooms int64 `json:"unpriced_rooms"`
	// The revenue that is not subject to VAT.
	UntaxedRevenue Balance `json:"untaxed_revenue"`
}

// The room nights of one room type.
type ReportRoomType struct {
	// The average daily rate.
	Adr Balance `json:"adr"`
	// One for each person and night.
	GuestNights int64 `json:"guest_nights"`
	// Their price, without meals.
	RoomRevenue Balance `json:"room_revenue"`
	// The name under which they were booked.
	RoomTypeName string `json:"room_type_name"`
	// The inventory, without rooms that are out of order.
	RoomsAvailable int64 `json:"rooms_available"`
	// The number of room nights.
	RoomsSold int64 `json:"rooms_sold"`
}

// The room nights of one source.
type ReportSource struct {
	// The average daily rate.
	Adr Balance `json:"adr"`
	// That of a portal counts on the day of arrival, and that of an agent on the day of departure.
	Commission Balance `json:"commission"`
	// One for each person and night.
	GuestNights int64 `json:"guest_nights"`
	// Their price, without meals.
	RoomRevenue Balance `json:"room_revenue"`
	// The number of room nights.
	RoomsSold int64 `json:"rooms_sold"`
	// `website`, `front_desk`, `partner`, `import`, or the name of a channel.
	Source string `json:"source"`
}

// The sums of a period, and of the same dates a year before.
type ReportSummary struct {
	// The currency of all amounts.
	Currency string `json:"currency"`
	// The same dates a year before.
	LastYear ReportPeriod `json:"last_year"`
	// The period that was asked for.
	Period ReportPeriod `json:"period"`
}

// A table of a report.
type ReportTable string

const (
	ReportTableOverview     ReportTable = "overview"
	ReportTableRoomTypes    ReportTable = "room_types"
	ReportTableSources      ReportTable = "sources"
	ReportTableTaxes        ReportTable = "taxes"
	ReportTableTouristTaxes ReportTable = "tourist_taxes"
	ReportTablePayments     ReportTable = "payments"
	ReportTableCountries    ReportTable = "countries"
	ReportTableDays         ReportTable = "days"
)

// The sum of a tax at one rate. Refunds can make it negative.
type ReportTax struct {
	// The tax, in minor units.
	Amount int64 `json:"amount"`
	// The kind of tax. Service charges are revenue.
	Kind string `json:"kind"`
	// The name that most of its charges have.
	Name string `json:"name"`
	// The rate.
	Percent *float64 `json:"percent,omitempty"`
	// The amount on which it is due, in minor units.
	TaxableAmount int64 `json:"taxable_amount"`
}

// The sum of a tourist tax. Its nights are those of persons. Corrections of closed days can make any figure
// negative.
type ReportTouristTax struct {
	// The tax, in minor units.
	Amount int64 `json:"amount"`
	// All other nights: of children, beyond the most that are taxed, and those that are waived.
	ExemptNights int64 `json:"exempt_nights"`
	// The name that most of its charges have.
	Name string `json:"name"`
	// The amount on which it is due, in minor units. 0 unless it is a percentage.
	TaxableAmount int64 `json:"taxable_amount"`
	// The nights for which it is owed.
	TaxableNights int64 `json:"taxable_nights"`
	// The exempt nights for which staff has waived it.
	WaivedNights int64 `json:"waived_nights"`
}

// A reservation.
type Reservation struct {
	// When the guest plans to arrive, in the hotel's time. A time before noon is that of the next day.
	ArrivalTime string `json:"arrival_time,omitempty"`
	// The sum of the folio, with the taxes that are paid at the hotel; for a hold, its total. A refund counts from
	// when it is on its way.
	Balance Balance `json:"balance"`
	// The block that it is a pick-up of.
	BlockID string `json:"block_id,omitempty"`
	// The booking number that the guest has, short enough to be said over the phone.
	BookingNumber string `json:"booking_number"`
	// The cancellation terms as quoted.
	Cancellation CancellationTerms `json:"cancellation"`
	// Who cancelled it: `guest`, `hotel` or `partner` (the OAuth client that made it).
	CancelledBy CancelledBy `json:"cancelled_by,omitempty"`
	// The change of the stay that waits for its payment, else the latest one.
	Change *StayChange `json:"change,omitempty"`
	// The check-in date.
	CheckIn string `json:"check_in"`
	// The check-out date.
	CheckOut string `json:"check_out"`
	// The age of each child. Omitted if there are none.
	Children []int32 `json:"children,omitempty"`
	// The company that has booked, or whose rate it has.
	CompanyID string `json:"company_id,omitempty"`
	// The part of the total that goes to the accounts of companies, and is no part of `balance`. Omitted if there is
	// none.
	CompanyTotal *Money `json:"company_total,omitempty"`
	// When it was created.
	CreatedAt time.Time `json:"created_at"`
	// Present and true if the guests leave on the day of their arrival. The price is then on the folio, and
	// `check_out` is the next day.
	DayUse *bool `json:"day_use,omitempty"`
	// The hotel's local date of check-out; only after check-out. Before the booked date it is an early departure,
	// which releases the nights that are left: `nightly`, the taxes and `total` are then those of the nights stayed.
	DepartedOn string `json:"departed_on,omitempty"`
	// The extras in the total. Omitted if there are none.
	Extras []BookedExtra `json:"extras,omitempty"`
	// The fee of a cancellation, a no-show or an early departure.
	Fee *Money `json:"fee,omitempty"`
	// The fee if the guest or partner cancelled it now. It can exceed `paid`: then the saved card is charged the
	// rest.
	FeeIfCancelledNow Money `json:"fee_if_cancelled_now"`
	// The guest of a reservation.
	Guest ReservationGuest `json:"guest"`
	// The guest's record at the hotel, once the reservation is confirmed. Only for its staff with
	// `reservations:read`.
	GuestID string `json:"guest_id,omitempty"`
	// The number of guests, with the children.
	Guests int32 `json:"guests"`
	// When the hold ends; only while held.
	HoldExpiresAt *time.Time `json:"hold_expires_at,omitempty"`
	// The hotel.
	HotelID string `json:"hotel_id"`
	// Its id.
	ID string `json:"id"`
	// Who receives the invoice.
	InvoiceAddress *InvoiceAddress `json:"invoice_address,omitempty"`
	// The meals in the price, as they were offered. Absent if the hotel did not state them.
	MealPlan MealPlan `json:"meal_plan,omitempty"`
	// The price of each night for all rooms, in minor units.
	Nightly []Nightly `json:"nightly"`
	// The last day of an option, in the hotel's time zone. It stays when the option is accepted or has ended.
	OptionUntil string `json:"option_until,omitempty"`
	// All payments, less the refunds that were made or ordered.
	Paid Money `json:"paid"`
	// When it is paid, and what a hold waits for.
	Payment ReservationPayment `json:"payment"`
	// The open payment, or the first that succeeded.
	PaymentID string `json:"payment_id,omitempty"`
	// The credit that staff has to pay out, because it came from payments that the bank cannot refund. Only for
	// staff, and omitted if there is none.
	PayoutDue *Money `json:"payout_due,omitempty"`
	// The promotion code whose discount the prices have.
	PromoCode string `json:"promo_code,omitempty"`
	// The rate plan; for different rooms, of the first.
	RatePlanID string `json:"rate_plan_id"`
	// The name of the rate plan at the time of booking.
	RatePlanName string `json:"rate_plan_name"`
	// The booker's own reference.
	Reference string `json:"reference,omitempty"`
	// The state of the refunds; absent if there are none. The refund of a no-show or an early departure is sent at
	// the end of the hotel's day, because until then these can be undone.
	Refund *ReservationRefund `json:"refund,omitempty"`
	// The refund if the guest or partner cancelled it now.
	RefundIfCancelledNow Money `json:"refund_if_cancelled_now"`
	// Special requests.
	Requests string `json:"requests,omitempty"`
	// The room type; for different rooms, of the first. See `stays`.
	RoomTypeID string `json:"room_type_id"`
	// The name of the room type at the time of booking.
	RoomTypeName string `json:"room_type_name"`
	// The number of rooms.
	Rooms int32 `json:"rooms"`
	// Where it was made: `website`, `front_desk`, `partner`, `import`, or the name of a channel.
	Source string `json:"source"`
	// The status of a reservation in requests and responses.
	Status ReservationStatus `json:"status"`
	// One for each room, and for each that was cancelled alone.
	Stays []ReservationStay `json:"stays"`
	// Mandatory taxes and fees, of the nights and the extras.
	Taxes []Tax `json:"taxes"`
	// The taxes that guests pay at the hotel. They are not part of the total. Omitted if there are none.
	TaxesAtHotel []TaxAtHotel `json:"taxes_at_hotel,omitempty"`
	// Whether it was made with a test bank, or at a demo hotel.
	Test bool `json:"test"`
	// The hotel's time zone.
	TimeZone string `json:"time_zone"`
	// The history.
	Timeline []TimelineEntry `json:"timeline"`
	// The total price.
	Total Money `json:"total"`
	// The refunds in the bank's dashboard that exceeded the payer's credit, until staff calls `explainRefund`. Only
	// for staff, and omitted if there are none.
	UnexplainedRefunds []UnexplainedRefund `json:"unexplained_refunds,omitempty"`
	// When it was last changed.
	UpdatedAt time.Time `json:"updated_at"`
	// Only in the response to a check-in, a check-out or a portal's delivery that staff should look into.
	Warnings []ReservationWarning `json:"warnings,omitempty"`
}

// How to cancel a reservation.
type ReservationCancel struct {
	// The cancellation fee that the hotel keeps, at most the amount paid, or the price if the guest may pay later.
	// Only for the hotel, which by default keeps nothing; guests and partners pay the fee that the policy sets.
	Fee *Money `json:"fee,omitempty"`
	// For the hotel: the refund to a card waits for the end of the business day, so that a mistake can be reinstated
	// without it.
	RefundAtDayEnd *bool `json:"refund_at_day_end,omitempty"`
}

// How to change a stay.
type ReservationChange struct {
	// The part of the difference that the hotel keeps if the new stay costs less. Only for the hotel, which by
	// default keeps nothing.
	Fee *Money `json:"fee,omitempty"`
	// Only for the hotel, in place of `fee`: the guest pays the old price, and a fee or a discount makes up for the
	// difference. Tourist taxes follow the new stay. It needs `refunds:write`.
	KeepPrice *bool `json:"keep_price,omitempty"`
	// The sealed offer of the new stay, from `GET /v1/hotels/{hotel_id}/offers` with this `reservation_id`.
	Offer string `json:"offer"`
}

// The terms of an early departure.
type ReservationCheckOut struct {
	// The fee for the nights that are left, up to their price. 0 waives it. By default that of the cancellation
	// policy.
	Fee *Money `json:"fee,omitempty"`
	// In place of `fee`: the guest pays for all nights, without the tourist taxes of those that are left. After the
	// booked departure: the nights since cost nothing.
	KeepPrice *bool `json:"keep_price,omitempty"`
}

// The room nights of one reservation in a period.
type ReservationCommission struct {
	// Rounded so that the periods of a reservation add up to its commission in the journal.
	Commission Balance `json:"commission"`
	// The rate that the reservation has stored.
	CommissionPercent float64 `json:"commission_percent"`
	// The reservation.
	ReservationID string `json:"reservation_id"`
	// The number of room nights.
	RoomNightCount int64 `json:"room_night_count"`
	// Their price without meals and taxes, and after discounts.
	RoomRevenue Balance `json:"room_revenue"`
}

// The company of a reservation.
type ReservationCompanyCreate struct {
	// The company.
	CompanyID string `json:"company_id"`
	// The charges that go to its account; by default as for its other reservations.
	Pays CompanyPays `json:"pays,omitempty"`
}

// The proof of a guest's email address, and the choice of a transfer.
type ReservationConfirm struct {
	// Whether the guest pays the amount that is due now by bank transfer: see `payment.transfer_days` of the offer.
	// The reservation then has a `payment.deposit`, and counts as unpaid for the limits until that has arrived.
	ByTransfer *bool `json:"by_transfer,omitempty"`
	// The six digits that the guest was mailed.
	EmailCode string `json:"email_code,omitempty"`
}

// A reservation to create.
type ReservationCreate struct {
	// When the guest plans to arrive, in the hotel's time: `22:30`. A time before noon is that of the next day.
	ArrivalTime string `json:"arrival_time,omitempty"`
	// Extras to book, in place of those in the offer. They are added to its total at the hotel's current prices.
	Extras []ExtraChoice `json:"extras,omitempty"`
	// The guest of a new reservation.
	Guest Guest `json:"guest"`
	// Who receives the invoice.
	InvoiceAddress *InvoiceAddress `json:"invoice_address,omitempty"`
	// A sealed offer, from `GET /v1/hotels/{hotel_id}/offers` without `reservation_id`. Required without `stays`.
	Offer string `json:"offer,omitempty"`
	// Your own reference.
	Reference string `json:"reference,omitempty"`
	// Special requests of the guest.
	Requests string `json:"requests,omitempty"`
	// Your page to which the guest returns from the payment page at `payment.url`.
	ReturnURL string `json:"return_url,omitempty"`
	// In place of `offer`: several offers of one hotel, whose dates leave no night out. All are booked, or none.
	Stays []StayCreate `json:"stays,omitempty"`
}

// The object after the event.
type ReservationEventData struct {
	// A reservation, without its guests.
	Object EventReservation `json:"object"`
}

// The details by which a guest identifies a booking.
type ReservationFind struct {
	// The booking number: 8 letters and digits. Spaces, dashes and small letters are accepted.
	BookingNumber string `json:"booking_number"`
	// The mail address with which it was booked.
	Email string `json:"email"`
}

// The guest of a reservation.
type ReservationGuest struct {
	// The country of residence, if it is known.
	Country string `json:"country,omitempty"`
	// The email address. Absent if staff booked for a guest without one, and after an erasure.
	Email string `json:"email,omitempty"`
	// The language of mails and documents, a tag of BCP 47.
	Language string `json:"language,omitempty"`
	// The full name.
	Name string `json:"name"`
	// The phone number, with country code.
	Phone string `json:"phone,omitempty"`
}

// A file of reservations, with the answers to the questions that it leaves open.
type ReservationImport struct {
	// The heading of each column that is not recognised, such as `{"check_in": "Day"}`. An empty one leaves the
	// column out.
	Columns map[string]string `json:"columns,omitempty"`
	// The file as text: headings and at most 2,000 rows, separated by commas, semicolons, tabs or bars.
	Csv string `json:"csv,omitempty"`
	// The order in a date such as `01/02/2027`.
	DateOrder DateOrder `json:"date_order,omitempty"`
	// The sign before the decimals, which decides the meaning of `1,200`.
	DecimalMark DecimalMark `json:"decimal_mark,omitempty"`
	// The value of a column's empty or missing cells, such as `{"status": "confirmed"}`.
	Defaults map[string]string `json:"defaults,omitempty"`
	// In place of `csv`, the file in Base64: XLS, XLSX, or CSV in any common encoding.
	File string `json:"file,omitempty"`
	// The meaning of rows with the same number, dates and room type. `rooms`: each is a room. The others make one
	// stay of them: `instalments` adds their prices and payments, `payments` adds only their payments, and `copies`
	// adds nothing.
	RepeatedRows RepeatedRows `json:"repeated_rows,omitempty"`
	// The meaning of each value that is not recognised, such as `{"status:firm": "confirmed"}`. `skip` leaves out
	// the rows of a status or a room type, and any other value itself.
	Values map[string]string `json:"values,omitempty"`
}

// A reason why a file cannot be imported.
type ReservationImportError struct {
	// The column; absent if the error is about the whole line.
	Column string `json:"column,omitempty"`
	// The reason.
	Detail string `json:"detail"`
	// The line of the file, from 1.
	Line int32 `json:"line"`
	// The member of the request that can settle it, such as `values` or `date_order`; absent if the file has to
	// change.
	SettledBy string `json:"settled_by,omitempty"`
	// The value that needs a meaning in `values`.
	Value string `json:"value,omitempty"`
}

// An assumption about a file.
type ReservationImportGuess struct {
	// The assumption, as a sentence.
	Detail string `json:"detail"`
	// The lines of the file that it is about; empty for all.
	LineNumbers []int64 `json:"line_numbers"`
}

// What becomes of a line of a file.
type ReservationImportLine struct {
	// The number of that reservation.
	BookingNumber string `json:"booking_number,omitempty"`
	// The line of the file, from 1. Lines count on through the worksheets that are read.
	Line int32 `json:"line"`
	// `new`, `known` (the hotel has it already), `title` (also a total), `skipped` (by `values`) or `error`.
	Outcome string `json:"outcome"`
	// The line as a person finds it: `3`, or `3 (Q2)` if several worksheets are read.
	Place string `json:"place"`
	// Its reservation; the first, if it becomes several. A new one has none until it is imported.
	ReservationID string `json:"reservation_id,omitempty"`
}

// The result of an import.
type ReservationImportResult struct {
	// The number of valid reservations that are new.
	Created int32 `json:"created"`
	// The rows that cannot be imported.
	Errors []ReservationImportError `json:"errors"`
	// The columns, values and notations that were recognised, and the rows and values that were left out.
	Guesses []ReservationImportGuess `json:"guesses"`
	// Whether the rows were recorded: false for a dry run, and if there are `errors`.
	Imported bool `json:"imported"`
	// What becomes of each line that has data.
	LineResults []ReservationImportLine `json:"line_results"`
	// The lines whose stays have overbooked a night.
	OverbookedLines []int64 `json:"overbooked_lines"`
	// The number of reservations that the hotel has already.
	Unchanged int32 `json:"unchanged"`
	// The headings of the columns that are not imported. `columns` can give them a meaning.
	UnreadColumns []string `json:"unread_columns"`
	// The assumptions to check before an import, such as that no column gives a name, a price or the amount paid.
	Warnings []ReservationImportGuess `json:"warnings"`
}

// An email that staff has written.
type ReservationMessage struct {
	// The recipient, unless their data was erased.
	Email string `json:"email,omitempty"`
	// Identifies it within the reservation.
	ID string `json:"id"`
	// The number of the attached invoice or credit note.
	InvoiceNumber string `json:"invoice_number,omitempty"`
	// Whether it has been sent.
	Status ReservationMessageStatus `json:"status"`
	// The subject, if staff has written one.
	Subject string `json:"subject,omitempty"`
	// Plain text.
	Text string `json:"text"`
}

// An email with a text, an invoice or both.
type ReservationMessageCreate struct {
	// The recipient. By default the payer of the invoice, or without an invoice the guest.
	Email string `json:"email,omitempty"`
	// An invoice or a credit note of the reservation, which is attached as PDF.
	InvoiceID string `json:"invoice_id,omitempty"`
	// By default it names the booking or the invoice.
	Subject string `json:"subject,omitempty"`
	// Plain text, with its own greeting. It can be empty if an invoice is attached.
	Text string `json:"text"`
}

// Whether the mail server has accepted an email. One that has `failed` is not tried again.
type ReservationMessageStatus string

const (
	ReservationMessageStatusQueued ReservationMessageStatus = "queued"
	ReservationMessageStatusSent   ReservationMessageStatus = "sent"
	ReservationMessageStatusFailed ReservationMessageStatus = "failed"
)

// A note for colleagues.
type ReservationNote struct {
	// When it was written.
	At time.Time `json:"at"`
	// The user or client that wrote it.
	By string `json:"by"`
	// Identifies it within the reservation.
	ID string `json:"id"`
	// The reservation.
	ReservationID string `json:"reservation_id"`
	// The note.
	Text string `json:"text"`
}

// One page of a list.
type ReservationNotePage struct {
	// The items of this page.
	Items []ReservationNote `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// One page of a list.
type ReservationPage struct {
	// The items of this page.
	Items []Reservation `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// When a reservation is paid. Whatever is charged neither now nor later is paid at the hotel.
type ReservationPayment struct {
	// The next step of a hold. `payment` and `card`: create a payment, which is for 0 if it only saves the card.
	// `confirmation` and `email_code`: confirm the reservation, the latter with the code that the guest was mailed.
	Awaits HoldStep `json:"awaits,omitempty"`
	// The saved card, masked: `Visa •••• 4242`.
	Card string `json:"card,omitempty"`
	// Present while a deposit that is due by a date is unpaid, until the arrival. After the confirmation it is a
	// part of `due_now`.
	Deposit *UnpaidDeposit `json:"deposit,omitempty"`
	// The terms of its rate plan, or those that staff has chosen; for different rooms, the most that one of them
	// asks for.
	Due PaymentDue `json:"due"`
	// The amount that confirms a hold. Afterwards, the amount that is due by now and not paid.
	DueNow Money `json:"due_now"`
	// The later charges of the saved card. Omitted if there are none.
	Later []ScheduledCharge `json:"later,omitempty"`
	// Present while a payment link that the guest was mailed is unpaid.
	OpenRequest *PaymentRequest `json:"open_request,omitempty"`
	// The page on which the guest pays for the hold or gives a card, without an account. Present while the hold
	// awaits `payment` or `card`, for its owner with `reservations:write` or `payments:write`. Give it to the guest
	// only.
	URL string `json:"url,omitempty"`
}

// The portal that has sold a stay. A later message or file with the same `channel` and `external_id` finds the
// reservation.
type ReservationPortalCreate struct {
	// The name of the portal, which becomes the reservation's `source`. `Booking.com` and `booking` are the same.
	Channel string `json:"channel"`
	// The part of the rooms' price that the guest pays to the portal. By default it is unchanged, or 0. Another
	// amount needs `refunds:write`.
	Collected *Money `json:"collected,omitempty"`
	// The portal's commission. By default it is unchanged, or 0. Another amount needs `refunds:write`.
	Commission *Money `json:"commission,omitempty"`
	// The booking's number at the portal. It is also the reservation's `reference`, unless that has its own.
	ExternalID string `json:"external_id"`
}

// A reservation in an export. All amounts are in the hotel's currency; those of nights and lines are minor
// units.
type ReservationRecord struct {
	// The planned time of arrival.
	ArrivalTime string `json:"arrival_time,omitempty"`
	// The charges besides the nights, with discounts and write-offs.
	Charges []RecordCharge `json:"charges"`
	// The portal's commission.
	Commission *Money `json:"commission,omitempty"`
	// The name of the company that has booked.
	CompanyName string `json:"company_name,omitempty"`
	// When it was made.
	CreatedAt time.Time `json:"created_at"`
	// The extras that were booked with the stay. Their charges are among `charges`.
	Extras []RecordExtra `json:"extras,omitempty"`
	// The guest of a reservation in an export.
	Guest RecordGuest `json:"guest"`
	// `rsv_…`.
	ID string `json:"id,omitempty"`
	// Its valid invoices, without those of companies.
	Invoices []RecordInvoice `json:"invoices,omitempty"`
	// The notes of staff.
	Notes []RecordNote `json:"notes"`
	// Payments and refunds.
	Payments []RecordPayment `json:"payments"`
	// Present for a portal's booking.
	Portal *RecordPortal `json:"portal,omitempty"`
	// The booking number, or the id in the system that it came from.
	Reference string `json:"reference"`
	// Special requests of the guest.
	Requests string `json:"requests,omitempty"`
	// The guest's review, unless it was rejected.
	Review *RecordReview `json:"review,omitempty"`
	// Present if `source` is a portal, which can go on to change it.
	Revision *int64 `json:"revision,omitempty"`
	// Where it was booked.
	Source string `json:"source"`
	// Neither `held` nor `expired`.
	Status ReservationStatus `json:"status"`
	// One for each room. Those that were cancelled alone come last.
	Stays []RecordStay `json:"stays"`
}

// One page of a list.
type ReservationRecordPage struct {
	// The items of this page.
	Items []ReservationRecord `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// The state of the refunds.
type ReservationRefund struct {
	// The sum of the refunds with this `status`, in minor units.
	Amount int64 `json:"amount"`
	// The currency code (ISO 4217).
	Currency string `json:"currency"`
	// The first of `failed`, `due_at_hotel`, `pending` and `succeeded` that a refund has. `due_at_hotel` is credit
	// from payments that the hotel has taken itself, until staff refunds it. After a failure, see `attention` of the
	// payment.
	Status string `json:"status"`
	// The sum of all refunds, whatever their status is.
	Total Money `json:"total"`
}

// The status of a reservation in requests and responses.
type ReservationStatus string

const (
	ReservationStatusHeld       ReservationStatus = "held"
	ReservationStatusConfirmed  ReservationStatus = "confirmed"
	ReservationStatusCheckedIn  ReservationStatus = "checked_in"
	ReservationStatusCheckedOut ReservationStatus = "checked_out"
	ReservationStatusExpired    ReservationStatus = "expired"
	ReservationStatusCancelled  ReservationStatus = "cancelled"
	ReservationStatusNoShow     ReservationStatus = "no_show"
)

// One room of a reservation.
type ReservationStay struct {
	// The number of adults. The guests of an offer are spread evenly over its rooms.
	Adults int32 `json:"adults"`
	// The date of its first night.
	CheckIn string `json:"check_in"`
	// The day after its last night.
	CheckOut string `json:"check_out"`
	// The age of each child.
	Children []int32 `json:"children"`
	// The record of `guest_name` at the hotel, like `guest_id` of the reservation.
	GuestID string `json:"guest_id,omitempty"`
	// Who sleeps there, if that is not the guest who has booked.
	GuestName string `json:"guest_name,omitempty"`
	// `sty_…`. A change keeps the ids of the rooms that it keeps.
	ID string `json:"id"`
	// Its nights; after an early departure, the nights stayed. A room that was cancelled alone has none.
	Nights []StayNight `json:"nights"`
	// The name of the rate plan at the time of booking.
	RatePlanName string `json:"rate_plan_name"`
	// The name of the room type at the time of booking.
	RoomTypeName string `json:"room_type_name"`
	// Its own status. That of the reservation follows from those of its stays.
	Status StayStatus `json:"status"`
}

// The rooms to book.
type ReservationStaysCreate struct {
	// A sealed offer, from `GET /v1/hotels/{hotel_id}/offers` without `reservation_id`. Required without `stays`.
	Offer string `json:"offer,omitempty"`
	// In place of `offer`: several offers of one hotel, whose dates leave no night out. All are booked, or none.
	Stays []StayCreate `json:"stays,omitempty"`
}

// Changes. Absent members are unchanged.
type ReservationUpdate struct {
	// When the guest plans to arrive, in the hotel's time; null removes it.
	ArrivalTime *Nullable[string] `json:"arrival_time,omitempty"`
	// Changes to the guest's details.
	Guest *GuestUpdate `json:"guest,omitempty"`
	// Who receives the invoice; null removes it. Once a payment has started it can only be added: alone, that is
	// possible after the stay too, and a simplified invoice is then replaced when the day closes.
	InvoiceAddress *Nullable[InvoiceAddressUpdate] `json:"invoice_address,omitempty"`
	// Special requests; null removes them.
	Requests *Nullable[string] `json:"requests,omitempty"`
	// The names of the guests in these rooms. Other rooms are unchanged.
	Stays *[]StayUpdate `json:"stays,omitempty"`
}

// A circumstance that did not prevent a request.
type ReservationWarning struct {
	// Its kind.
	Code ReservationWarningCode `json:"code"`
}

// The kind of a warning.
type ReservationWarningCode string

const (
	ReservationWarningCodeNoRoom       ReservationWarningCode = "no_room"
	ReservationWarningCodeRoomOccupied ReservationWarningCode = "room_occupied"
	ReservationWarningCodeRoomDirty    ReservationWarningCode = "room_dirty"
	ReservationWarningCodeOpenBalance  ReservationWarningCode = "open_balance"
	ReservationWarningCodeOverbooked   ReservationWarningCode = "overbooked"
	ReservationWarningCodeOldRevision  ReservationWarningCode = "old_revision"
	ReservationWarningCodeNotApplied   ReservationWarningCode = "not_applied"
)

// The review of a stay.
type Review struct {
	// The hotel's answer. Omitted if there is no answer.
	Answer *ReviewAnswer `json:"answer,omitempty"`
	// The name under which the guest writes.
	Author string `json:"author"`
	// The hotel.
	HotelID string `json:"hotel_id"`
	// The name of the hotel.
	HotelName string `json:"hotel_name"`
	// The id.
	ID string `json:"id"`
	// Why it is not published. Only for rejected reviews.
	RejectedBecause string `json:"rejected_because,omitempty"`
	// How the guest rates the stay, from 1 to 10.
	Score int32 `json:"score"`
	// Whether it is published.
	Status ReviewStatus `json:"status"`
	// The check-out date.
	StayedUntil string `json:"stayed_until"`
	// The text. Omitted if the guest only rated the stay.
	Text string `json:"text,omitempty"`
	// The title. Omitted if there is none.
	Title string `json:"title,omitempty"`
	// When it was written.
	WrittenAt time.Time `json:"written_at"`
}

// A hotel's answer to a review.
type ReviewAnswer struct {
	// When it was written.
	At time.Time `json:"at"`
	// The text.
	Text string `json:"text"`
}

// A hotel's answer to a review.
type ReviewAnswerUpdate struct {
	// The text.
	Text string `json:"text"`
}

// A review as the guest writes it.
type ReviewCreate struct {
	// The name under which it is published.
	Author string `json:"author"`
	// How the guest rates the stay, from 1 to 10.
	Score int32 `json:"score"`
	// Plain text, unless the guest only rates the stay.
	Text string `json:"text,omitempty"`
	// The title, if there is one.
	Title string `json:"title,omitempty"`
}

// One page of a list.
type ReviewPage struct {
	// The items of this page.
	Items []Review `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// Why a review is not published.
type ReviewReject struct {
	// The reason, which the guest can read.
	Reason string `json:"reason"`
}

// Whether a review is published.
type ReviewStatus string

const (
	ReviewStatusPending   ReviewStatus = "pending"
	ReviewStatusPublished ReviewStatus = "published"
	ReviewStatusRejected  ReviewStatus = "rejected"
)

// A numbered room on the hotel's business date.
type Room struct {
	// Whether new guests have it tonight.
	Arrival bool `json:"arrival"`
	// A check-out and each night in the room make it `dirty`.
	Condition RoomCondition `json:"condition"`
	// When the condition was last set.
	ConditionSetAt time.Time `json:"condition_set_at"`
	// The user or client that last set it.
	ConditionSetBy string `json:"condition_set_by"`
	// Whether last night's guests leave it today, or have left it.
	Departure bool `json:"departure"`
	// `rom_…`
	ID string `json:"id"`
	// As on the door.
	Number string `json:"number"`
	// Whether guests are checked in to it.
	Occupied bool `json:"occupied"`
	// Its periods out of order, past ones included.
	Outages []RoomOutage `json:"outages"`
	// The room type.
	RoomTypeID string `json:"room_type_id"`
	// Whether last night's guests stay tonight too.
	Stayover bool `json:"stayover"`
	// When it was last changed, or its condition set.
	UpdatedAt time.Time `json:"updated_at"`
}

// The room for a stay.
type RoomAssignment struct {
	// The first night in this room, for a move during the stay. By default the first night that is not over.
	From string `json:"from,omitempty"`
	// The room. One of another type is an upgrade at the same price.
	RoomID string `json:"room_id"`
}

// The address of a room's own feed.
type RoomCalendarLink struct {
	// Secret: it needs no access token. A portal whose feed is read here must get that feed's `calendar_url`
	// instead.
	URL string `json:"url"`
}

// The housekeeping state of a room.
type RoomCondition string

const (
	RoomConditionDirty     RoomCondition = "dirty"
	RoomConditionClean     RoomCondition = "clean"
	RoomConditionInspected RoomCondition = "inspected"
)

// A room's new condition.
type RoomConditionUpdate struct {
	// The housekeeping state of a room.
	Condition RoomCondition `json:"condition"`
}

// A room to add.
type RoomCreate struct {
	// As on the door. Unique in the hotel.
	Number string `json:"number"`
	// The room type. When it changes, the room's stays get other rooms, and its periods out of order end.
	RoomTypeID string `json:"room_type_id"`
}

// The object after the event.
type RoomEventData struct {
	// A numbered room.
	Object EventRoom `json:"object"`
}

// Something in a room that needs repair.
type RoomFault struct {
	// The user or client that reported it.
	By string `json:"by"`
	// When it was reported.
	CreatedAt time.Time `json:"created_at"`
	// The description. It identifies the fault in its room.
	Description string `json:"description"`
	// The room.
	RoomID string `json:"room_id"`
}

// One page of a list.
type RoomFaultPage struct {
	// The items of this page.
	Items []RoomFault `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// Something in a room that needs repair.
type RoomFaultReport struct {
	// The description. It identifies the fault in its room.
	Description string `json:"description"`
}

// A period in which a room is out of order.
type RoomOutage struct {
	// The user or client that entered it.
	By string `json:"by"`
	// The first night.
	From string `json:"from"`
	// Why, for colleagues.
	Reason string `json:"reason"`
	// The last night, included.
	To string `json:"to"`
}

// A period in which a room is out of order.
type RoomOutageCreate struct {
	// The first night.
	From string `json:"from"`
	// Why, for colleagues.
	Reason string `json:"reason"`
	// The last night, included.
	To string `json:"to"`
}

// One page of a list.
type RoomPage struct {
	// The items of this page.
	Items []Room `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// The new rooms of two stays. Both are named, so that a repeat does not swap them back.
type RoomSwap struct {
	// Its first night there. By default the first that is not over.
	From string `json:"from,omitempty"`
	// Its first night there. By default the first that is not over.
	OtherFrom string `json:"other_from,omitempty"`
	// The new room of the other stay.
	OtherRoomID string `json:"other_room_id"`
	// The stay that gives up that room.
	OtherStayID string `json:"other_stay_id"`
	// The new room of this stay.
	RoomID string `json:"room_id"`
}

// A room type: rooms that are sold as equal.
type RoomType struct {
	// Identifiers such as `balcony`, sorted.
	Amenities []string `json:"amenities,omitempty"`
	// One entry for each bed, sorted.
	Beds []Bed `json:"beds,omitempty"`
	// So many children under 2 in a room do not count towards `sleeps`.
	Cots int32 `json:"cots"`
	// Plain text.
	Description string `json:"description,omitempty"`
	// The id.
	ID string `json:"id"`
	// The name.
	Name string `json:"name"`
	// HTTPS URLs of photos. Guests also get the paths of uploaded photos, which come first.
	Photos []string `json:"photos,omitempty"`
	// The rate plans that can be booked.
	RatePlans []RatePlan `json:"rate_plans"`
	// The floor area in square metres. In a request, 0 removes it.
	SizeM2 *int32 `json:"size_m2,omitempty"`
	// The greatest number of guests in one room.
	Sleeps int32 `json:"sleeps"`
}

// The nights of a room type.
type RoomTypeCalendar struct {
	// One for each night.
	Nights []CalendarNight `json:"nights"`
	// The room type.
	RoomTypeID string `json:"room_type_id"`
}

// One page of a list.
type RoomTypeCalendarPage struct {
	// The items of this page.
	Items []RoomTypeCalendar `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// Changes to the calendar of a room type, within 732 nights.
type RoomTypeCalendarUpdate struct {
	// The room type.
	RoomTypeID string `json:"room_type_id"`
	// Where they overlap, the later one applies.
	Updates []CalendarUpdate `json:"updates"`
}

// Changes. Absent members are unchanged.
type RoomUpdate struct {
	// As on the door. Unique in the hotel.
	Number *string `json:"number,omitempty"`
	// The room type. When it changes, the room's stays get other rooms, and its periods out of order end.
	RoomTypeID *string `json:"room_type_id,omitempty"`
}

// The guests of a block.
type RoomingList struct {
	// A line of headings and at most 200 rows, separated by commas, semicolons or tabs; or only names, one on each
	// line.
	Csv string `json:"csv,omitempty"`
	// In place of `csv`, the file in Base64: XLS, XLSX, or CSV in any common encoding.
	File string `json:"file,omitempty"`
}

// The result of a rooming list.
type RoomingListResult struct {
	// The number of valid rows.
	Created int32 `json:"created"`
	// The rows that cannot be booked.
	Errors []ReservationImportError `json:"errors"`
	// The columns and the order of dates that were recognised, and the titles and totals that were left out.
	Guesses []ReservationImportGuess `json:"guesses"`
	// Whether the rooms were booked: false for a dry run, and if there are `errors`.
	Imported bool `json:"imported"`
	// The new reservations, in the order of the rows.
	ReservationIds []string `json:"reservation_ids"`
	// The headings of the columns that are not read.
	UnreadColumns []string `json:"unread_columns"`
	// The worksheets that are not read.
	Warnings []ReservationImportGuess `json:"warnings"`
}

// Who pays new charges. A `guest` is the guest of each charge's stay.
type RoutingPayer struct {
	// Of a `company`.
	CompanyID string `json:"company_id,omitempty"`
	// The lines of a `company` go to its account, and are no part of the reservation's balance.
	Kind PayerKind `json:"kind"`
}

// A sale without a booking. It was charged and paid in one step.
type Sale struct {
	// The user or client that has made it.
	By string `json:"by"`
	// When it was made.
	CreatedAt time.Time `json:"created_at"`
	// The business date.
	Date string `json:"date"`
	// The items that were sold.
	Lines []SaleLine `json:"lines"`
	// The money that was taken. It differs from `total` if cash was rounded.
	Paid Money `json:"paid"`
	// The code of its payment method.
	PaymentMethod string `json:"payment_method"`
	// Present once it is reversed.
	Reversal *SaleReversal `json:"reversal,omitempty"`
	// From 1, without gaps.
	SaleNumber int32 `json:"sale_number"`
	// The taxes in its lines, by rate.
	Taxes []FolioTax `json:"taxes"`
	// Whether the server's bank was one for tests.
	Test bool `json:"test"`
	// The sum of its lines.
	Total Money `json:"total"`
	// When it was made, or reversed.
	UpdatedAt time.Time `json:"updated_at"`
}

// A sale without a booking, with its payment.
type SaleCreate struct {
	// The items that are sold.
	Lines []SaleLineCreate `json:"lines"`
	// `cash`, `card_terminal`, `bank_transfer`, or the `id` of one of the hotel's `payment_methods`.
	PaymentMethod string `json:"payment_method"`
}

// The object after the event.
type SaleEventData struct {
	// A sale without a booking.
	Object EventSale `json:"object"`
}

// A line of a sale.
type SaleLine struct {
	// The price of all of them with their tax, in minor units.
	Amount int64 `json:"amount"`
	// The text on the receipt.
	Description string `json:"description"`
	// The article or extra, if it is from the price list.
	ExtraID string `json:"extra_id,omitempty"`
	// Of a gift voucher or a tip, which is no revenue.
	Liability Liability `json:"liability,omitempty"`
	// How many.
	Quantity int32 `json:"quantity"`
	// The taxes in `amount`.
	Taxes []FolioTax `json:"taxes"`
}

// An article or an extra with `extra_id`, or else a line with `description`, `unit_amount` and `tax_percent`.
type SaleLineCreate struct {
	// The text on the receipt. An erasure keeps it, so it must not name a guest.
	Description string `json:"description,omitempty"`
	// One of the hotel's articles or extras, at its present price and with its tax.
	ExtraID string `json:"extra_id,omitempty"`
	// How many; 1 by default.
	Quantity *int32 `json:"quantity,omitempty"`
	// The rate of the tax in `unit_amount`: 0, or that of a VAT or sales tax in the hotel's `taxes`.
	TaxPercent *float64 `json:"tax_percent,omitempty"`
	// The price of one with its tax, in minor units. With `extra_id`, only for an article that is a `liability`.
	UnitAmount *int64 `json:"unit_amount,omitempty"`
}

// One page of a list.
type SalePage struct {
	// The items of this page.
	Items []Sale `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// The reversal of a sale and its payment.
type SaleReversal struct {
	// The user or client that has made it.
	By string `json:"by"`
	// When it was made.
	CreatedAt time.Time `json:"created_at"`
	// The business date.
	Date string `json:"date"`
	// The text that staff has given.
	Reason string `json:"reason"`
}

// Why a sale is reversed.
type SaleReverse struct {
	// An erasure keeps it, so it must not name a guest.
	Reason string `json:"reason"`
}

// A charge of the saved card.
type SavedCardCharge struct {
	// A part of the balance, in minor units. By default as much of `payment.now` as the guest has agreed to.
	Amount *int64 `json:"amount,omitempty"`
}

// A later charge of the saved card. Without a card, the guest is mailed a payment link then.
type ScheduledCharge struct {
	// The amount, in minor units.
	Amount int64 `json:"amount"`
	// When it is due.
	At time.Time `json:"at"`
	// The currency code (ISO 4217).
	Currency string `json:"currency"`
}

// A period of a season, for which rate plans can have prices.
type Season struct {
	// Guests do not see it.
	Name string `json:"name"`
	// The first day or night.
	ValidFrom string `json:"valid_from,omitempty"`
	// The last day or night.
	ValidUntil string `json:"valid_until,omitempty"`
	// Only these days of the week, or the nights that begin on them. Absent: all.
	Weekdays []Weekday `json:"weekdays,omitempty"`
}

// Price factors in thousandths, by month and by weekday. The price of a night is the product of both with the
// rate plan's amount, rounded half up to a minor unit. Prices in the calendar override it.
type SeasonFactors struct {
	// From January.
	MonthFactors []int32 `json:"month_factors"`
	// From Monday.
	WeekdayFactors []int32 `json:"weekday_factors"`
}

// Changes. Absent members are unchanged.
type SeasonFactorsUpdate struct {
	// From January.
	MonthFactors *[]int32 `json:"month_factors,omitempty"`
	// From Monday.
	WeekdayFactors *[]int32 `json:"weekday_factors,omitempty"`
}

// A price that replaces a rate plan's `amount` and the room type's season factors on some nights.
type SeasonalAmount struct {
	// The price of a room for a night, in minor units.
	Amount int64 `json:"amount"`
	// The name of one of the hotel's `seasons`, in place of dates and weekdays.
	SeasonName string `json:"season_name,omitempty"`
	// The first day or night.
	ValidFrom string `json:"valid_from,omitempty"`
	// The last day or night.
	ValidUntil string `json:"valid_until,omitempty"`
	// Only these days of the week, or the nights that begin on them. Absent: all.
	Weekdays []Weekday `json:"weekdays,omitempty"`
}

// The account whose two-step verification is turned off.
type SecondFactorReset struct {
	// The account's email address
	Email string `json:"email"`
}

// An entry of the security log. It has ids and amounts only, and no names or addresses.
type SecurityEntry struct {
	// The id of the user or OAuth client who acted, or `svc:…` for a service. Absent for failed sign-ins.
	Actor string `json:"actor,omitempty"`
	// The amount that was charged, given back, paid out or taken off a price, in minor units
	Amount *int64 `json:"amount,omitempty"`
	// The backup, if a node keeps it
	BackupID string `json:"backup_id,omitempty"`
	// The OAuth client that it concerns; for a sign-in, the app or the website
	ClientID string `json:"client_id,omitempty"`
	// When it happened
	CreatedAt time.Time `json:"created_at"`
	// The currency of `amount` (ISO 4217)
	Currency string `json:"currency,omitempty"`
	// The release before an upgrade
	FromRelease string `json:"from_release,omitempty"`
	// The hotel of a role, an invitation, an export, bank details, or money
	HotelID string `json:"hotel_id,omitempty"`
	// `log_…`. Ids grow with time.
	ID string `json:"id"`
	// The action, such as `sign_in.failed`. More kinds will be added.
	Kind string `json:"kind"`
	// How often it happened: failed sign-ins of one account within ten minutes share an entry, and so do one
	// person's `mails.sent`.
	Occurrences int64 `json:"occurrences"`
	// The payment of a refund, or of a charge of a saved card
	PaymentID string `json:"payment_id,omitempty"`
	// The number of people whose contact details or identity documents were read until this entry. Further reads
	// within ten minutes, or by a client within a day, have no entry.
	PersonCount *int64 `json:"person_count,omitempty"`
	// The refund
	RefundID string `json:"refund_id,omitempty"`
	// The reservation that it concerns; for an export or an erasure, the person's latest at the hotel
	ReservationID string `json:"reservation_id,omitempty"`
	// The role that was granted, revoked or offered
	Role string `json:"role,omitempty"`
	// The release after it
	ToRelease string `json:"to_release,omitempty"`
	// The account that it concerns
	UserID string `json:"user_id,omitempty"`
}

// One page of a list.
type SecurityEntryPage struct {
	// The items of this page.
	Items []SecurityEntry `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// A request to move a replica, or the leadership, of each group of a service.
type ServiceMove struct {
	// The node that they leave; chosen for each group if absent
	FromNode string `json:"from_node,omitempty"`
	// Whether only leadership moves
	LeaderOnly *bool `json:"leader_only,omitempty"`
	// The node that takes the replicas or leaderships
	ToNode string `json:"to_node"`
}

// The moves of a service's groups.
type ServiceMoveResult struct {
	// The moves that were created; empty if no group has to move
	Moves []ReplicaMove `json:"moves"`
}

// A request to place a service.
type ServicePlace struct {
	// Whether all other services leave these nodes
	Alone *bool `json:"alone,omitempty"`
	// Whether groups may lose their last spare replica
	Force *bool `json:"force,omitempty"`
	// The only nodes that may have its replicas; empty to allow any node again
	NodeNames []string `json:"node_names"`
}

// The nodes that an operator has chosen for a service.
type ServicePlacement struct {
	// Whether no other service may be on these nodes
	Alone bool `json:"alone"`
	// Whether the replicas are where it requires; `false` while some have yet to move
	Met bool `json:"met"`
	// The only nodes that may have its replicas, sorted; any node if empty
	NodeNames []string `json:"node_names"`
	// `pdf`
	Service string `json:"service"`
}

// The result of placing a service, or of a dry run.
type ServicePlacementChange struct {
	// Groups that are left without a spare replica. If there are any, the operation needs `force`
	AtRisk []GroupAtRisk `json:"at_risk"`
	// Whether this is a dry run: nothing was changed
	DryRun bool `json:"dry_run"`
	// The moves that start at once, also those of other services
	Plan []PlannedMove `json:"plan"`
	// The earlier placement. To undo the change, send its `node_names` and `alone`
	PreviousPlacement ServicePlacement `json:"previous_placement"`
	// Replicas that violate a placement rule and cannot move yet, because their group is moving or lacks a majority
	ViolatesPlacement []PlacementViolation `json:"violates_placement"`
}

// A program's rules of a service.
type ServiceRules struct {
	// The numbers of the engine's rules and of the service's: `1.2`
	Rules string `json:"rules"`
	// `reservations`
	Service string `json:"service"`
}

// The settings of a service.
type ServiceSettings struct {
	// Never on the same node as one of these services
	NeverWith []string `json:"never_with"`
	// Only on nodes with one of these labels; on any node if empty
	OnlyOn []string `json:"only_on"`
	// Replicas of each of its groups, if there are enough nodes
	ReplicaCount int32 `json:"replica_count"`
	// `reservations`
	Service string `json:"service"`
	// Number of shards; fixed when the cluster was created
	Shards int32 `json:"shards"`
}

// New settings of a service. Omitted fields are unchanged.
type ServiceSettingsUpdate struct {
	// Never on the same node as one of these services
	NeverWith *[]string `json:"never_with,omitempty"`
	// Only on nodes with one of these labels; on any node if empty
	OnlyOn *[]string `json:"only_on,omitempty"`
	// Replicas of each of its groups: 1, 3, 5 or 7
	ReplicaCount *int32 `json:"replica_count,omitempty"`
	// `reservations`
	Service string `json:"service"`
	// Number of shards: cannot change; a different value is refused
	Shards *int32 `json:"shards,omitempty"`
}

// A session: a browser that is signed in, or an app that has access.
type Session struct {
	// The browser, as it describes itself: `Firefox on Linux`.
	Browser string `json:"browser,omitempty"`
	// The client to which the session belongs; `ui` for the website.
	ClientID string `json:"client_id"`
	// The name of the client. Absent for the website.
	ClientName string `json:"client_name,omitempty"`
	// Whether the access token of the request belongs to this session.
	Current bool `json:"current"`
	// When the session ends unless it is renewed.
	ExpiresAt time.Time `json:"expires_at"`
	// `ses_…`
	ID string `json:"id"`
	// When the session was last renewed. Clients that are in use renew it at least once a day.
	RefreshedAt time.Time `json:"refreshed_at"`
	// The scopes of its access tokens, separated by spaces.
	Scope string `json:"scope"`
	// When the user signed in.
	StartedAt time.Time `json:"started_at"`
}

// One page of a list.
type SessionPage struct {
	// The items of this page.
	Items []Session `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// A setting that changes.
type SettingChange struct {
	// The new value
	NewValue string `json:"new_value"`
	// The old value
	OldValue string `json:"old_value"`
	// `services.pdf.replicas`
	Setting string `json:"setting"`
}

// A person's sex, as in their document. Passports show `unspecified` as X.
type Sex string

const (
	SexFemale      Sex = "female"
	SexMale        Sex = "male"
	SexUnspecified Sex = "unspecified"
)

// A key that signs tokens.
type SigningKey struct {
	// When the key starts to sign.
	ActiveFrom time.Time `json:"active_from"`
	// The key's id, which is in tokens: `k4.pid.…` for access tokens, a thumbprint for ID tokens.
	ID string `json:"id"`
	// The kind of token that the key signs.
	Purpose SigningKeyPurpose `json:"purpose"`
	// When the key stops to sign.
	RetiredAt *time.Time `json:"retired_at,omitempty"`
	// Where the key is in its life.
	State KeyState `json:"state"`
}

// One page of a list.
type SigningKeyPage struct {
	// The items of this page.
	Items []SigningKey `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// The kind of token that a key signs.
type SigningKeyPurpose string

const (
	SigningKeyPurposeAccessToken SigningKeyPurpose = "access_token"
	SigningKeyPurposeIdToken     SigningKeyPurpose = "id_token"
)

// The staff of a hotel.
type Staff struct {
	// Invitations that are not accepted yet
	Invitations []Invitation `json:"invitations"`
	// By name, without administrators and the staff of all hotels
	Members []StaffMember `json:"members"`
	// The names of the authors of postings, also of those who have left
	Names []StaffName `json:"names"`
}

// A member of staff.
type StaffMember struct {
	// The email address
	Email string `json:"email"`
	// The name that the hotel keeps
	Name string `json:"name"`
	// The role of a member of staff at a hotel.
	Role StaffRole `json:"role"`
	// Whether two-step verification is on
	TwoStep bool `json:"two_step"`
	// The user
	UserID string `json:"user_id"`
}

// The new role of a member of staff.
type StaffMemberUpdate struct {
	// The role of a member of staff at a hotel.
	Role StaffRole `json:"role"`
}

// The name that a hotel keeps for a colleague.
type StaffName struct {
	// The name
	Name string `json:"name"`
	// The user, as in the member `by` of postings
	UserID string `json:"user_id"`
}

// The new name of a colleague.
type StaffNameCreate struct {
	// The name
	Name string `json:"name"`
}

// The role of a member of staff at a hotel.
type StaffRole string

const (
	StaffRoleManager        StaffRole = "manager"
	StaffRoleReceptionist   StaffRole = "receptionist"
	StaffRoleRevenueManager StaffRole = "revenue_manager"
	StaffRoleHousekeeper    StaffRole = "housekeeper"
)

// How to cancel one room.
type StayCancel struct {
	// The cancellation fee that the hotel keeps. Only for the hotel, which by default keeps nothing; guests and
	// partners pay the fee that the room's policy sets.
	Fee *Money `json:"fee,omitempty"`
	// As for `cancelReservation`.
	RefundAtDayEnd *bool `json:"refund_at_day_end,omitempty"`
}

// A change of the stay, and its cost.
type StayChange struct {
	// The check-in date of the new stay.
	CheckIn string `json:"check_in"`
	// The check-out date of the new stay.
	CheckOut string `json:"check_out"`
	// The discounts that lapse with the nights that are given up. They are deducted from the refund.
	DiscountUsed *Money `json:"discount_used,omitempty"`
	// The amount that is still due afterwards, without `taxes_at_hotel`. The reservation's `payment` tells when.
	DueAtHotel *Money `json:"due_at_hotel,omitempty"`
	// The part of the difference that the hotel keeps: the fee of the rate plan for the released nights.
	Fee *Money `json:"fee,omitempty"`
	// The number of guests.
	Guests int32 `json:"guests"`
	// Until when it has to be paid. Then the reservation stays as it was.
	HoldExpiresAt *time.Time `json:"hold_expires_at,omitempty"`
	// The amount due for the change to take effect: `POST /v1/payments` with the reservation. 0 for a hold, of which
	// the new total has to be paid.
	Payable Money `json:"payable"`
	// The name of the rate plan.
	RatePlanName string `json:"rate_plan_name"`
	// The amount refunded to the guest.
	Refundable Money `json:"refundable"`
	// The name of the room type.
	RoomTypeName string `json:"room_type_name"`
	// The number of rooms.
	Rooms int32 `json:"rooms"`
	// `preview` for a dry run; `awaiting_payment` while the rooms of both stays are held; `done` when the
	// reservation has the new stay.
	Status StayChangeStatus `json:"status"`
	// The total of the new stay.
	Total Money `json:"total"`
	// The total of the stay before the change.
	TotalBefore Money `json:"total_before"`
}

// How far a change is.
type StayChangeStatus string

const (
	StayChangeStatusPreview         StayChangeStatus = "preview"
	StayChangeStatusAwaitingPayment StayChangeStatus = "awaiting_payment"
	StayChangeStatusDone            StayChangeStatus = "done"
)

// An offer to book together with others.
type StayCreate struct {
	// Who sleeps in its room, or in the first of its rooms.
	GuestName string `json:"guest_name,omitempty"`
	// The sealed offer.
	Offer string `json:"offer"`
}

// A discount on all nights of a long stay.
type StayDiscount struct {
	// The fewest nights.
	MinStay int32 `json:"min_stay"`
	// The discount.
	Percent float64 `json:"percent"`
}

// The object after the event.
type StayEventData struct {
	// One room of a reservation, with its doors, and without its guests and amounts.
	Object EventStay `json:"object"`
}

// A night in one room.
type StayNight struct {
	// The price of the room, in minor units, without the taxes that are added.
	Amount int64 `json:"amount"`
	// The date on which it begins.
	Date string `json:"date"`
	// The rate plan.
	RatePlanID string `json:"rate_plan_id"`
	// The numbered room, once staff has chosen it or the guest has arrived. Partners do not get it.
	RoomID string `json:"room_id,omitempty"`
	// The room type.
	RoomTypeID string `json:"room_type_id"`
}

// Limits on the stays of a rate plan that begin on some days, or for `closed_to_departure`, end on them.
type StayRestriction struct {
	// Whether no stay can begin on these days.
	ClosedToArrival *bool `json:"closed_to_arrival,omitempty"`
	// Whether no stay can end on these days.
	ClosedToDeparture *bool `json:"closed_to_departure,omitempty"`
	// The most nights.
	MaxStay *int32 `json:"max_stay,omitempty"`
	// The fewest nights.
	MinStay *int32 `json:"min_stay,omitempty"`
	// The first day or night.
	ValidFrom string `json:"valid_from,omitempty"`
	// The last day or night.
	ValidUntil string `json:"valid_until,omitempty"`
	// Only these days of the week, or the nights that begin on them. Absent: all.
	Weekdays []Weekday `json:"weekdays,omitempty"`
}

// The status of a stay. It is `expected` from the hold on, and `cancelled` if it was cancelled alone or with its
// reservation, or its hold has expired.
type StayStatus string

const (
	StayStatusExpected  StayStatus = "expected"
	StayStatusInHouse   StayStatus = "in_house"
	StayStatusDeparted  StayStatus = "departed"
	StayStatusCancelled StayStatus = "cancelled"
	StayStatusNoShow    StayStatus = "no_show"
)

// A change to one room.
type StayUpdate struct {
	// Who sleeps there; null removes the name.
	GuestName *Nullable[string] `json:"guest_name,omitempty"`
	// The id of the stay.
	ID string `json:"id"`
}

// A Stripe account of a hotel.
type StripeAccount struct {
	// When it was replaced or removed.
	EndedAt *time.Time `json:"ended_at,omitempty"`
	// Why the last comparison failed, or `account_refused` if the account cannot charge. After a 401, the account
	// needs new keys.
	Error string `json:"error,omitempty"`
	// Whether the signing secret of that endpoint was entered. Until then, its events are refused.
	HasWebhookSecret bool `json:"has_webhook_secret"`
	// Stripe's id of the account.
	ID string `json:"id"`
	// The key for card forms.
	PublishableKey string `json:"publishable_key"`
	// When its payments were last compared with Stripe.
	ReconciledAt *time.Time `json:"reconciled_at,omitempty"`
	// The address of the endpoint to add at Stripe.
	WebhookURL string `json:"webhook_url"`
}

// The keys of a Stripe account, its webhook secret, or both.
type StripeAccountUpdate struct {
	// Whether the keys are only for the account's earlier payments. New payments then go where they went before.
	OnlyEarlierPayments *bool `json:"only_earlier_payments,omitempty"`
	// The publishable key of the same account.
	PublishableKey *string `json:"publishable_key,omitempty"`
	// The secret or a restricted key, in the server's mode. Without both keys, those of the current account stay.
	SecretKey *string `json:"secret_key,omitempty"`
	// The signing secret of the endpoint at the account's `webhook_url`. Without it, the stored one stays.
	WebhookSecret *string `json:"webhook_secret,omitempty"`
}

// The Stripe accounts of a hotel, without their secrets.
type StripeAccounts struct {
	// The account that new payments go to. Absent if they go to the server's.
	CurrentAccount *StripeAccount `json:"current_account,omitempty"`
	// Those that were replaced or removed, the latest first. They still refund their payments and charge their saved
	// cards.
	EarlierAccounts []StripeAccount `json:"earlier_accounts"`
	// The events that the endpoint of each account should send.
	WebhookEvents []string `json:"webhook_events"`
}

// The decisions about the reservations of a surge.
type SurgeReview struct {
	// The reservations to cancel without a fee.
	CancelledReservationIds []string `json:"cancelled_reservation_ids,omitempty"`
	// The reservations to keep, unless they are also in `cancelled_reservation_ids`. They no longer count against
	// their network.
	KeptReservationIds []string `json:"kept_reservation_ids,omitempty"`
}

// The rooms of a hotel, and their stays.
type TapeChart struct {
	// By their first night.
	Bars []TapeChartBar `json:"bars"`
	// The nights without a stay that portals have closed, each under one feed.
	Closures []Closure `json:"closures"`
	// By number.
	NumberedRooms []Room `json:"numbered_rooms"`
}

// Consecutive nights of a stay in one room.
type TapeChartBar struct {
	// The first night.
	From string `json:"from"`
	// Who sleeps there.
	GuestName string `json:"guest_name"`
	// Whether staff has chosen the room. Otherwise it can change until the guest arrives.
	Locked bool `json:"locked"`
	// The last day of an open option. It has no room until it is confirmed.
	OptionUntil string `json:"option_until,omitempty"`
	// The reservation.
	ReservationID string `json:"reservation_id"`
	// Absent if no room is free for all these nights.
	RoomID string `json:"room_id,omitempty"`
	// The type of the room.
	RoomTypeID string `json:"room_type_id"`
	// That of the reservation.
	Status StayStatus `json:"status"`
	// The stay.
	StayID string `json:"stay_id"`
	// The last night, included.
	To string `json:"to"`
}

// A tax or fee.
type Tax struct {
	// The amount, in minor units of the currency.
	Amount int64 `json:"amount"`
	// Whether the amounts of the nights include this tax.
	Included bool `json:"included"`
	// The kind of a tax.
	Kind TaxKind `json:"kind"`
	// The name, as shown to guests.
	Name string `json:"name"`
	// The rate. Absent for a tax with an amount for each person.
	Percent *float64 `json:"percent,omitempty"`
	// The amount on which `percent` is due, in minor units: the net price for an included tax.
	TaxableAmount *int64 `json:"taxable_amount,omitempty"`
}

// A tax that guests pay at the hotel. It is not part of the total.
type TaxAtHotel struct {
	// The amount, in minor units of the currency of the total.
	Amount int64 `json:"amount"`
	// The name, as shown to guests.
	Name string `json:"name"`
}

// The amount on which a tax is due.
type TaxBase string

const (
	TaxBasePrice    TaxBase = "price"
	TaxBaseNet      TaxBase = "net"
	TaxBaseCompound TaxBase = "compound"
)

// The progress of the latest change of a hotel's taxes.
type TaxChange struct {
	// The number of reservations that have got other taxes.
	ChangedCount int32 `json:"changed_count"`
	// The number of reservations that are still to be checked; 0 when the change is complete.
	RemainingCount int32 `json:"remaining_count"`
}

// The reservations that would get other taxes.
type TaxChangePreview struct {
	// Their number.
	Count int32 `json:"count"`
	// The change in the sum of their charges.
	Difference Balance `json:"difference"`
	// The first 50 to arrive. Empty without the scope `reservations:read`.
	Reservations []TaxChangeReservation `json:"reservations"`
	// The change in the taxes that these charges contain.
	TaxDifference Balance `json:"tax_difference"`
}

// A reservation that would get other taxes.
type TaxChangeReservation struct {
	// The day of arrival.
	CheckIn string `json:"check_in"`
	// The change in its charges.
	Difference Balance `json:"difference"`
	// Its id.
	ReservationID string `json:"reservation_id"`
}

// The kind of a tax.
type TaxKind string

const (
	TaxKindVat           TaxKind = "vat"
	TaxKindSales         TaxKind = "sales"
	TaxKindServiceCharge TaxKind = "service_charge"
	TaxKindTourist       TaxKind = "tourist"
)

// A tax or service charge that is a percentage of the price.
type TaxRule struct {
	// The part of the price on which it is due. Absent: `all`. With `other` it is due on no night: it is for extras
	// and posted charges.
	AppliesTo PricePart `json:"applies_to,omitempty"`
	// The amount on which it is due. Absent: `price`.
	Base TaxBase `json:"base,omitempty"`
	// Unique among the hotel's taxes, and part of the name of its account in the journal. Send it again with a new
	// name or rate. Absent: that of the stored tax with the same name or rate, or else one that is made of the name.
	ID string `json:"id,omitempty"`
	// Whether prices already include it.
	Included *bool `json:"included,omitempty"`
	// Its kind. Absent: `vat`. Each part of a night has at most one VAT.
	Kind TaxKind `json:"kind,omitempty"`
	// The name that guests see. Taxes of the same name must be for different nights, or for different parts of the
	// price.
	Name string `json:"name"`
	// Percent, with at most four decimals.
	Percent float64 `json:"percent"`
	// The first night or day for which it is due.
	ValidFrom string `json:"valid_from,omitempty"`
	// The last night or day for which it is due. Extras and articles then have the tax of the same name that begins
	// on the next day.
	ValidUntil string `json:"valid_until,omitempty"`
}

// A template.
type Template struct {
	// Whether a built-in template has this name.
	BuiltIn bool `json:"built_in"`
	// The name of the template.
	Name string `json:"name"`
	// Whether it overrides a built-in template.
	Overridden bool `json:"overridden"`
	// Markdown with Jinja values.
	Source string `json:"source"`
	// When it was last changed; absent for an unchanged built-in template.
	UpdatedAt *time.Time `json:"updated_at,omitempty"`
}

// A template to store.
type TemplateCreate struct {
	// Markdown with Jinja values: `{{ hotel.name }}`, `{% for … %}`, `{{ total|money }}`; at most 64 KiB.
	Source string `json:"source"`
}

// A template, without its source.
type TemplateSummary struct {
	// Whether a built-in template has this name.
	BuiltIn bool `json:"built_in"`
	// The name of the template.
	Name string `json:"name"`
	// Whether it overrides a built-in template.
	Overridden bool `json:"overridden"`
	// When it was last changed; absent for an unchanged built-in template.
	UpdatedAt *time.Time `json:"updated_at,omitempty"`
}

// One page of a list.
type TemplateSummaryPage struct {
	// The items of this page.
	Items []TemplateSummary `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// The clock of a hotel for tests. It goes on at the normal pace, and can be advanced.
type TestClock struct {
	// When it was created, by the server's time.
	CreatedAt time.Time `json:"created_at"`
	// The hotel.
	HotelID string `json:"hotel_id"`
	// The time at the hotel.
	Now time.Time `json:"now"`
}

// The new time of a test clock.
type TestClockAdvance struct {
	// The time, not before that of the clock, and at most 730 days after the server's.
	Now time.Time `json:"now"`
}

// A test clock to create.
type TestClockCreate struct {
	// The hotel.
	HotelID string `json:"hotel_id"`
	// Advances the clock to this time at once. If omitted, it shows the server's time.
	Now *time.Time `json:"now,omitempty"`
}

// One page of a list.
type TestClockPage struct {
	// The items of this page.
	Items []TestClock `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// An event in the history of a resource.
type TimelineEntry struct {
	// The time of the event.
	At time.Time `json:"at"`
	// Of a reservation: the room, if it happened to one of several.
	StayID string `json:"stay_id,omitempty"`
	// The kind of event, such as `held`, `confirmed` or `cancelled`.
	What string `json:"what"`
}

// A tax with an amount for each person and night.
type TouristTax struct {
	// For one person and night, in minor units of the hotel's currency.
	Amount int64 `json:"amount"`
	// When it is paid.
	Due TouristTaxDue `json:"due"`
	// Children below this age are exempt.
	ExemptBelowAge *int32 `json:"exempt_below_age,omitempty"`
	// Unique among the hotel's taxes, and part of the name of its account in the journal. Send it again with a new
	// name. Absent: that of the stored tax with the same name or amount, or else one that is made of the name.
	ID string `json:"id,omitempty"`
	// The tax is due for this number of nights of a stay at most.
	MaxNights *int32 `json:"max_nights,omitempty"`
	// The name, as shown to guests. Taxes of the same name must be for different nights.
	Name string `json:"name"`
	// The first night for which it is due.
	ValidFrom string `json:"valid_from,omitempty"`
	// The last night for which it is due.
	ValidUntil string `json:"valid_until,omitempty"`
}

// When a tax is paid.
type TouristTaxDue string

const (
	TouristTaxDueOnline  TouristTaxDue = "online"
	TouristTaxDueAtHotel TouristTaxDue = "at_hotel"
)

// One of the hotel's texts in another language. It applies wherever the original occurs as a description, or as
// the name of a room type, a rate plan or an extra.
type Translation struct {
	// The language of `text` (ISO 639-1).
	Language string `json:"language"`
	// The whole text as the hotel has written it.
	Original string `json:"original"`
	// The translated text.
	Text string `json:"text"`
}

// The balances of all accounts at the end of a day. They add up to zero.
type TrialBalance struct {
	// An account has one for each rate, company and portal. Balances of 0 are left out.
	Accounts []JournalPosting `json:"accounts"`
	// The currency of the amounts (ISO 4217).
	Currency string `json:"currency"`
	// The requested day, or the open day if that is earlier.
	Date string `json:"date"`
	// Whether that day is still open. Its balances can then change.
	Preview bool `json:"preview"`
}

// Why a stay has no offers. Of the reasons of several room types and rate plans, it is the one that is easiest
// to overcome.
type Unavailability struct {
	// The reason as an English sentence, with its date or its number of nights.
	Detail string `json:"detail"`
	// The kind of reason. With `too_few_rooms`, some rooms are free, but fewer than were requested.
	Reason string `json:"reason"`
}

// The part of a payment's refunds for which staff has not yet chosen between a discount and a debt.
type UnexplainedRefund struct {
	// The part, in minor units.
	Amount int64 `json:"amount"`
	// The currency code (ISO 4217).
	Currency string `json:"currency"`
	// The payment.
	PaymentID string `json:"payment_id"`
}

// The charges of a reservation that are on no valid invoice.
type UninvoicedCharges struct {
	// The booker and the guests who have any. The charges of a company are invoiced on its account.
	Payers []UninvoicedPayer `json:"payers"`
}

// The charges of one payer that are on no valid invoice.
type UninvoicedPayer struct {
	// The first detail that an invoice without a `buyer` would lack.
	MissingDetail InvoiceDetail `json:"missing_detail,omitempty"`
	// Who pays.
	Payer Payer `json:"payer"`
	// With `buyer_address`: the greatest total of a simplified invoice in the hotel's country.
	SimplifiedTotalMax *Money `json:"simplified_total_max,omitempty"`
	// Their sum.
	Total Balance `json:"total"`
	// Whether the automatic invoice was withheld, because it would have been invalid.
	Withheld bool `json:"withheld"`
}

// The charges of a reservation that are on no invoice.
type UninvoicedReservation struct {
	// The date of the first charge.
	From string `json:"from"`
	// The reservation.
	ReservationID string `json:"reservation_id"`
	// The date of the last charge.
	To string `json:"to"`
	// Their sum.
	Total Balance `json:"total"`
}

// The data of an event of an unknown type.
type UnknownEventData struct {
	// The object after the event, as it was sent.
	Object any `json:"object"`
}

// A deposit that is due by a date.
type UnpaidDeposit struct {
	// The holder of the hotel's account. Absent, like `iban`, if the hotel had not entered one.
	AccountHolder string `json:"account_holder,omitempty"`
	// The part that is still unpaid, in minor units.
	Amount int64 `json:"amount"`
	// Its bank.
	Bic string `json:"bic,omitempty"`
	// The currency code (ISO 4217).
	Currency string `json:"currency"`
	// The last day to pay.
	DueOn string `json:"due_on"`
	// The account.
	Iban string `json:"iban,omitempty"`
	// The reference for the transfer: the booking number.
	Reference string `json:"reference"`
}

// An account.
type User struct {
	// Whether the user is an administrator
	Administrator bool `json:"administrator"`
	// When the account was created
	CreatedAt time.Time `json:"created_at"`
	// The email address
	Email string `json:"email"`
	// Whether the email address is verified
	EmailVerified bool `json:"email_verified"`
	// Hotels (`htl_…`) of which the user is staff, or only `*` for all hotels
	HotelIds []string `json:"hotel_ids"`
	// `usr_…`
	ID string `json:"id"`
	// The language of mails to the user. Only in your own account
	Language string `json:"language,omitempty"`
	// The user's name
	Name string `json:"name"`
	// The address that replaces `email` when the link in the mail to it is opened
	PendingEmail string `json:"pending_email,omitempty"`
}

// The confirmation that an account is to be closed.
type UserClose struct {
	// The current password
	Password string `json:"password"`
}

// An account to create.
type UserCreate struct {
	// The email address
	Email string `json:"email"`
	// The language of mails to the user, a tag of BCP 47 such as `ja`. English without one
	Language string `json:"language,omitempty"`
	// The user's name in mails and on pages
	Name string `json:"name"`
	// 10 to 128 characters
	Password string `json:"password"`
}

// The object after the event.
type UserEventData struct {
	// An account.
	Object EventUser `json:"object"`
}

// One page of a list.
type UserPage struct {
	// The items of this page.
	Items []User `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// The roles of an account.
type UserRolesUpdate struct {
	// Whether the user is an administrator
	Administrator bool `json:"administrator"`
	// The account's email address
	Email string `json:"email"`
	// All hotels (`htl_…`) of which the user is staff, or only `*` for a manager of all hotels
	HotelIds []string `json:"hotel_ids"`
	// The role at these hotels. Without it, the user keeps the present role at each, and a new hotel is refused.
	Role *StaffRole `json:"role,omitempty"`
}

// Changes. Absent members are unchanged.
type UserUpdate struct {
	// The language of mails to you, a tag of BCP 47 such as `ja`
	Language *string `json:"language,omitempty"`
	// A new name
	Name *string `json:"name,omitempty"`
}

// An attempt at a delivery.
type WebhookAttempt struct {
	// When it began.
	At time.Time `json:"at"`
	// How long it took, in milliseconds.
	DurationMs int64 `json:"duration_ms"`
	// Why it failed: `status` (another one than 2xx), `timeout`, `unknown_host`, `forbidden_address` (not a public
	// one) or `connection`. Absent if it succeeded.
	Error string `json:"error,omitempty"`
	// The HTTP status of the response.
	StatusCode *int32 `json:"status_code,omitempty"`
}

// The delivery of an event to a webhook endpoint.
type WebhookDelivery struct {
	// The number of attempts so far.
	AttemptCount int64 `json:"attempt_count"`
	// The latest attempts, at most 20.
	Attempts []WebhookAttempt `json:"attempts"`
	// The type of the event.
	EventType string `json:"event_type"`
	// The id of the event, which is also that of the delivery.
	ID string `json:"id"`
	// When it is attempted again; absent if it has ended, or waits for an earlier event of the same object.
	NextAttemptAt *time.Time `json:"next_attempt_at,omitempty"`
	// The status of a delivery.
	Status WebhookDeliveryStatus `json:"status"`
}

// One page of a list.
type WebhookDeliveryPage struct {
	// The items of this page.
	Items []WebhookDelivery `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// The status of a delivery.
type WebhookDeliveryStatus string

const (
	WebhookDeliveryStatusPending   WebhookDeliveryStatus = "pending"
	WebhookDeliveryStatusSucceeded WebhookDeliveryStatus = "succeeded"
	WebhookDeliveryStatusFailed    WebhookDeliveryStatus = "failed"
)

// A webhook endpoint.
type WebhookEndpoint struct {
	// When it was created.
	CreatedAt time.Time `json:"created_at"`
	// Your own description.
	Description string `json:"description,omitempty"`
	// Why it is disabled: `owner`, or `failures` if no delivery succeeded for three days.
	DisabledBy string `json:"disabled_by,omitempty"`
	// Is notified when the endpoint is disabled because it fails.
	Email string `json:"email"`
	// The types of events that are delivered; empty for all.
	EventTypes []string `json:"event_types"`
	// Only events of this hotel are delivered; absent for all.
	HotelID string `json:"hotel_id,omitempty"`
	// `whe_…`
	ID string `json:"id"`
	// Until when deliveries are also signed with the previous secret.
	PreviousSecretExpiresAt *time.Time `json:"previous_secret_expires_at,omitempty"`
	// The secret of the signatures, `whsec_…`. Only when the endpoint is created or its secret is rotated.
	Secret string `json:"secret,omitempty"`
	// Whether it gets events.
	Status WebhookEndpointStatus `json:"status"`
	// When it was last changed.
	UpdatedAt time.Time `json:"updated_at"`
	// The URL that events are posted to.
	URL string `json:"url"`
}

// A webhook endpoint to create.
type WebhookEndpointCreate struct {
	// Your own description.
	Description string `json:"description,omitempty"`
	// Is notified when the endpoint is disabled because it fails.
	Email string `json:"email"`
	// The types of events to deliver, such as `reservation.confirmed`. Without any, all that your token can see. A
	// type or a hotel that it can never see gets 403 with the missing scope.
	EventTypes []string `json:"event_types,omitempty"`
	// Deliver only events of this hotel.
	HotelID string `json:"hotel_id,omitempty"`
	// The URL that events are posted to: `https`, at a public address.
	URL string `json:"url"`
}

// The object after the event.
type WebhookEndpointEventData struct {
	// A webhook endpoint.
	Object EventWebhookEndpoint `json:"object"`
}

// One page of a list.
type WebhookEndpointPage struct {
	// The items of this page.
	Items []WebhookEndpoint `json:"items"`
	// The cursor of the next page; null after the last page.
	NextCursor *string `json:"next_cursor"`
	// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
	// again later, from the first page.
	Unreachable []string `json:"unreachable,omitempty"`
}

// Whether an endpoint gets events.
type WebhookEndpointStatus string

const (
	WebhookEndpointStatusEnabled  WebhookEndpointStatus = "enabled"
	WebhookEndpointStatusDisabled WebhookEndpointStatus = "disabled"
)

// Changes. Absent members are unchanged.
type WebhookEndpointUpdate struct {
	// Your own description.
	Description *Nullable[string] `json:"description,omitempty"`
	// Is notified when the endpoint is disabled because it fails.
	Email *string `json:"email,omitempty"`
	// The types of events to deliver, such as `reservation.confirmed`. Without any, all that your token can see. A
	// type or a hotel that it can never see gets 403 with the missing scope.
	EventTypes *[]string `json:"event_types,omitempty"`
	// Deliver only events of this hotel.
	HotelID *Nullable[string] `json:"hotel_id,omitempty"`
	// `enabled` delivers all events since the endpoint was disabled, then the new ones.
	Status *WebhookEndpointStatus `json:"status,omitempty"`
	// The URL that events are posted to: `https`, at a public address.
	URL *string `json:"url,omitempty"`
}

// A day of the week.
type Weekday string

const (
	WeekdayMonday    Weekday = "monday"
	WeekdayTuesday   Weekday = "tuesday"
	WeekdayWednesday Weekday = "wednesday"
	WeekdayThursday  Weekday = "thursday"
	WeekdayFriday    Weekday = "friday"
	WeekdaySaturday  Weekday = "saturday"
	WeekdaySunday    Weekday = "sunday"
)

// A part of a guest's balance that the hotel gives up.
type WriteOffCreate struct {
	// In minor units, and at most the amount that the payer owes. For `rounding` it can be a part of their credit
	// instead.
	Amount int64 `json:"amount"`
	// The expense.
	Kind WriteOffKind `json:"kind"`
	// The booker or a guest. By default the only one with a balance, or else the booker.
	Payer *Payer `json:"payer,omitempty"`
	// Only staff reads it, and it is erased with the guest.
	Reason string `json:"reason,omitempty"`
}

// The expense of a write-off. Stored: variants are only appended.
type WriteOffKind string

const (
	WriteOffKindBadDebt  WriteOffKind = "bad_debt"
	WriteOffKindBankFee  WriteOffKind = "bank_fee"
	WriteOffKindRounding WriteOffKind = "rounding"
)
