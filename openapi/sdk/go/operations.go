// Code generated from the OpenAPI document by `make generate`. DO NOT EDIT.

package auberge

import (
	"context"
	"net/http"
	"net/url"
	"time"
)

type groups struct {
	AuthorizedApps      *AuthorizedAppsAPI
	Backups             *BackupsAPI
	Blocks              *BlocksAPI
	Books               *BooksAPI
	CalendarFeeds       *CalendarFeedsAPI
	Calendars           *CalendarsAPI
	CashBook            *CashBookAPI
	ChannelConnections  *ChannelConnectionsAPI
	ChannelMessages     *ChannelMessagesAPI
	ChannelReservations *ChannelReservationsAPI
	Cities              *CitiesAPI
	Clients             *ClientsAPI
	Cluster             *ClusterAPI
	Companies           *CompaniesAPI
	Destinations        *DestinationsAPI
	Documents           *DocumentsAPI
	DoorAccess          *DoorAccessAPI
	Enquiries           *EnquiriesAPI
	Events              *EventsAPI
	Exports             *ExportsAPI
	Extras              *ExtrasAPI
	Findings            *FindingsAPI
	Folios              *FoliosAPI
	FrontDesk           *FrontDeskAPI
	Groups              *GroupsAPI
	GuestTokens         *GuestTokensAPI
	Guests              *GuestsAPI
	Hotels              *HotelsAPI
	Housekeeping        *HousekeepingAPI
	Invoices            *InvoicesAPI
	Moves               *MovesAPI
	Nodes               *NodesAPI
	Offers              *OffersAPI
	PaymentSettings     *PaymentSettingsAPI
	Payments            *PaymentsAPI
	Photos              *PhotosAPI
	Privacy             *PrivacyAPI
	PromotionCodes      *PromotionCodesAPI
	RatePlans           *RatePlansAPI
	Refunds             *RefundsAPI
	Reports             *ReportsAPI
	ReservationMessages *ReservationMessagesAPI
	ReservationNotes    *ReservationNotesAPI
	Reservations        *ReservationsAPI
	Reviews             *ReviewsAPI
	RoomTypes           *RoomTypesAPI
	Rooms               *RoomsAPI
	Sales               *SalesAPI
	Search              *SearchAPI
	SecurityLog         *SecurityLogAPI
	Sessions            *SessionsAPI
	SigningKeys         *SigningKeysAPI
	Staff               *StaffAPI
	Stays               *StaysAPI
	StripeAccounts      *StripeAccountsAPI
	Templates           *TemplatesAPI
	TestClocks          *TestClocksAPI
	Upgrades            *UpgradesAPI
	Users               *UsersAPI
	WebhookEndpoints    *WebhookEndpointsAPI
}

func newGroups(client *Client) groups {
	return groups{
		AuthorizedApps:      &AuthorizedAppsAPI{client},
		Backups:             &BackupsAPI{client},
		Blocks:              &BlocksAPI{client},
		Books:               &BooksAPI{client},
		CalendarFeeds:       &CalendarFeedsAPI{client},
		Calendars:           &CalendarsAPI{client},
		CashBook:            &CashBookAPI{client},
		ChannelConnections:  &ChannelConnectionsAPI{client},
		ChannelMessages:     &ChannelMessagesAPI{client},
		ChannelReservations: &ChannelReservationsAPI{client},
		Cities:              &CitiesAPI{client},
		Clients:             &ClientsAPI{client},
		Cluster:             &ClusterAPI{client},
		Companies:           &CompaniesAPI{client},
		Destinations:        &DestinationsAPI{client},
		Documents:           &DocumentsAPI{client},
		DoorAccess:          &DoorAccessAPI{client},
		Enquiries:           &EnquiriesAPI{client},
		Events:              &EventsAPI{client},
		Exports:             &ExportsAPI{client},
		Extras:              &ExtrasAPI{client},
		Findings:            &FindingsAPI{client},
		Folios:              &FoliosAPI{client},
		FrontDesk:           &FrontDeskAPI{client},
		Groups:              &GroupsAPI{client},
		GuestTokens:         &GuestTokensAPI{client},
		Guests:              &GuestsAPI{client},
		Hotels:              &HotelsAPI{client},
		Housekeeping:        &HousekeepingAPI{client},
		Invoices:            &InvoicesAPI{client},
		Moves:               &MovesAPI{client},
		Nodes:               &NodesAPI{client},
		Offers:              &OffersAPI{client},
		PaymentSettings:     &PaymentSettingsAPI{client},
		Payments:            &PaymentsAPI{client},
		Photos:              &PhotosAPI{client},
		Privacy:             &PrivacyAPI{client},
		PromotionCodes:      &PromotionCodesAPI{client},
		RatePlans:           &RatePlansAPI{client},
		Refunds:             &RefundsAPI{client},
		Reports:             &ReportsAPI{client},
		ReservationMessages: &ReservationMessagesAPI{client},
		ReservationNotes:    &ReservationNotesAPI{client},
		Reservations:        &ReservationsAPI{client},
		Reviews:             &ReviewsAPI{client},
		RoomTypes:           &RoomTypesAPI{client},
		Rooms:               &RoomsAPI{client},
		Sales:               &SalesAPI{client},
		Search:              &SearchAPI{client},
		SecurityLog:         &SecurityLogAPI{client},
		Sessions:            &SessionsAPI{client},
		SigningKeys:         &SigningKeysAPI{client},
		Staff:               &StaffAPI{client},
		Stays:               &StaysAPI{client},
		StripeAccounts:      &StripeAccountsAPI{client},
		Templates:           &TemplatesAPI{client},
		TestClocks:          &TestClocksAPI{client},
		Upgrades:            &UpgradesAPI{client},
		Users:               &UsersAPI{client},
		WebhookEndpoints:    &WebhookEndpointsAPI{client},
	}
}

// AuthorizedAppsAPI has the operations of this group.
type AuthorizedAppsAPI struct{ client *Client }

// ListAuthorizedAppsParams are the parameters of AuthorizedApps.List.
type ListAuthorizedAppsParams struct {
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListAuthorizedAppsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List authorized apps.
//
// Apps to which you have granted access to your account, by client id.
//
// Scope: `profile`.
func (group *AuthorizedAppsAPI) List(ctx context.Context, params *ListAuthorizedAppsParams, options ...Option) (*AuthorizedAppPage, error) {
	return send[AuthorizedAppPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/authorized-apps"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *AuthorizedAppsAPI) ListAll(ctx context.Context, params *ListAuthorizedAppsParams, options ...Option) *Iterator[AuthorizedApp] {
	var next ListAuthorizedAppsParams
	if params != nil {
		next = *params
	}
	return &Iterator[AuthorizedApp]{next: func(cursor string) (*page[AuthorizedApp], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[AuthorizedApp]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// Revoke: Revoke an app's access.
//
// Ends all its sessions with your account. Its tokens become invalid within seconds.
//
// Scope: `profile`.
func (group *AuthorizedAppsAPI) Revoke(ctx context.Context, clientID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/authorized-apps/{client_id}", clientID),
	}, options)
}

// BackupsAPI has the operations of this group.
type BackupsAPI struct{ client *Client }

// Create: Create a backup.
//
// One encrypted archive of every group, all as of the same time. The node that responds writes it to its disk in
// the background, one at a time. It can only be opened with the cluster key, which is not in it: keep a copy of
// `cluster.key` elsewhere.
//
// Scope: `cluster:manage`.
func (group *BackupsAPI) Create(ctx context.Context, options ...Option) (*Backup, error) {
	return send[Backup](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/cluster/backups"),
		keyed:  true,
	}, options)
}

// Delete: Delete a backup.
//
// Its file is deleted from the disk of its node.
//
// Scope: `cluster:manage`.
func (group *BackupsAPI) Delete(ctx context.Context, backupID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/cluster/backups/{backup_id}", backupID),
	}, options)
}

// Download: Download a backup.
//
// `auberge restore` restores the file, with the cluster key.
//
// Scope: `cluster:manage`.
func (group *BackupsAPI) Download(ctx context.Context, backupID string, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/cluster/backups/{backup_id}/archive", backupID),
	}, options)
}

// Get: Get a backup.
//
// Any node has the state of it, as long as the node that made it can be reached.
//
// Scope: `cluster:read` or `cluster:manage`.
func (group *BackupsAPI) Get(ctx context.Context, backupID string, options ...Option) (*Backup, error) {
	return send[Backup](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/cluster/backups/{backup_id}", backupID),
	}, options)
}

// ListBackupsParams are the parameters of Backups.List.
type ListBackupsParams struct {
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListBackupsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List backups.
//
// Those of all nodes that can be reached, newest first.
//
// Scope: `cluster:read` or `cluster:manage`.
func (group *BackupsAPI) List(ctx context.Context, params *ListBackupsParams, options ...Option) (*BackupPage, error) {
	return send[BackupPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/cluster/backups"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *BackupsAPI) ListAll(ctx context.Context, params *ListBackupsParams, options ...Option) *Iterator[Backup] {
	var next ListBackupsParams
	if params != nil {
		next = *params
	}
	return &Iterator[Backup]{next: func(cursor string) (*page[Backup], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Backup]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// Verify: Verify a backup.
//
// Decrypts it and reads it to its end, in the background, as a restore would. Read the backup again until its
// state is no longer `verifying`.
//
// Scope: `cluster:manage`.
func (group *BackupsAPI) Verify(ctx context.Context, backupID string, options ...Option) (*Backup, error) {
	return send[Backup](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/cluster/backups/{backup_id}/verify", backupID),
		keyed:  true,
	}, options)
}

// BlocksAPI has the operations of this group.
type BlocksAPI struct{ client *Client }

// Create: Create a block.
//
// A `definite` block takes its rooms off sale until its cut-off: 409 `sold-out` names the `room_type_id` and the
// `night` with too few. To book one of them, list the hotel's offers with `block_id`, or with the block's
// `promo_code`.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *BlocksAPI) Create(ctx context.Context, hotelID string, body *BlockCreate, options ...Option) (*Block, error) {
	return send[Block](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/blocks", hotelID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Get: Get a block.
//
// With its pick-up and its booking link. The `ETag` is the version of its terms, which a pick-up does not
// change.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *BlocksAPI) Get(ctx context.Context, hotelID string, blockID string, options ...Option) (*Block, error) {
	return send[Block](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/blocks/{block_id}", hotelID, blockID),
	}, options)
}

// GetExposure: Get the exposure of a block's organiser.
//
// The amount that is billed to the organiser so far, and the amount if every room is picked up. Both are 0
// without an organiser.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *BlocksAPI) GetExposure(ctx context.Context, hotelID string, blockID string, options ...Option) (*BlockExposure, error) {
	return send[BlockExposure](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/blocks/{block_id}/exposure", hotelID, blockID),
	}, options)
}

// ImportRoomingListParams are the parameters of Blocks.ImportRoomingList.
type ImportRoomingListParams struct {
	// If true, nothing changes: the response is the result that the list would have
	DryRun *bool
}

func (params *ImportRoomingListParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "dry_run", params.DryRun)
	}
	return query
}

// ImportRoomingList: Book a rooming list.
//
// Each row becomes a confirmed reservation of one room, with the columns `name`, or `first_name` and
// `last_name`, and optionally `email`, `phone`, `check_in`, `check_out` or `nights`, `room_type`, `adults` or
// `guests`, `children` and `requests`. Headings are recognised as in an import of reservations. The block
// provides the dates and the room type that a row lacks. Guests with an address are mailed their confirmation. A
// list with an error changes nothing.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *BlocksAPI) ImportRoomingList(ctx context.Context, hotelID string, blockID string, body *RoomingList, params *ImportRoomingListParams, options ...Option) (*RoomingListResult, error) {
	return send[RoomingListResult](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/blocks/{block_id}/rooming-list", hotelID, blockID),
		query:  params.query(),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// ListBlocksParams are the parameters of Blocks.List.
type ListBlocksParams struct {
	// Only those whose last night is this one or a later one
	From string
	// Only those whose first night is this one or an earlier one
	To string
	// Only if changed at or after this instant, in the order of the changes. A pick-up is a change too
	UpdatedSince time.Time
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListBlocksParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
		set(query, "to", params.To)
		set(query, "updated_since", params.UpdatedSince)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List the blocks of a hotel.
//
// By their last check-out, also those that are released or cancelled.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *BlocksAPI) List(ctx context.Context, hotelID string, params *ListBlocksParams, options ...Option) (*BlockPage, error) {
	return send[BlockPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/blocks", hotelID),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *BlocksAPI) ListAll(ctx context.Context, hotelID string, params *ListBlocksParams, options ...Option) *Iterator[Block] {
	var next ListBlocksParams
	if params != nil {
		next = *params
	}
	return &Iterator[Block]{next: func(cursor string) (*page[Block], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Block]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ListBlockReservationsParams are the parameters of Blocks.ListReservations.
type ListBlockReservationsParams struct {
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListBlockReservationsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListReservations: List the reservations of a block.
//
// The oldest first, also cancelled ones, but without holds that have ended.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *BlocksAPI) ListReservations(ctx context.Context, hotelID string, blockID string, params *ListBlockReservationsParams, options ...Option) (*ReservationPage, error) {
	return send[ReservationPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/blocks/{block_id}/reservations", hotelID, blockID),
		query:  params.query(),
	}, options)
}

// ListReservationsAll returns what ListReservations returns, from all pages. Pages are read when they are needed.
func (group *BlocksAPI) ListReservationsAll(ctx context.Context, hotelID string, blockID string, params *ListBlockReservationsParams, options ...Option) *Iterator[Reservation] {
	var next ListBlockReservationsParams
	if params != nil {
		next = *params
	}
	return &Iterator[Reservation]{next: func(cursor string) (*page[Reservation], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListReservations(ctx, hotelID, blockID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Reservation]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// Release: Release a block.
//
// Puts its remaining rooms back on sale before its cut-off, and ends its `promo_code`. Its reservations stay.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *BlocksAPI) Release(ctx context.Context, hotelID string, blockID string, options ...Option) (*Block, error) {
	return send[Block](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/blocks/{block_id}/release", hotelID, blockID),
		keyed:  true,
	}, options)
}

// ReplaceLink: Replace the link of a block.
//
// Gives it a new `promo_code` and `booking_url`. The old ones stop working, and so do their offers. Its
// reservations stay.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *BlocksAPI) ReplaceLink(ctx context.Context, hotelID string, blockID string, options ...Option) (*Block, error) {
	return send[Block](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/blocks/{block_id}/replace-link", hotelID, blockID),
		keyed:  true,
	}, options)
}

// Update: Change a block.
//
// Makes it definite, cancels it, moves its cut-off, closes or opens its link, or replaces its `allotments`. It
// cannot have fewer rooms than are picked up: 409 `inventory-below-taken` names the `night`. Its reservations
// keep their prices and payers.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *BlocksAPI) Update(ctx context.Context, hotelID string, blockID string, body *BlockUpdate, options ...Option) (*Block, error) {
	return send[Block](ctx, group.client, call{
		method: http.MethodPatch,
		path:   expand("/v1/hotels/{hotel_id}/blocks/{block_id}", hotelID, blockID),
		body:   optional(body),
	}, options)
}

// BooksAPI has the operations of this group.
type BooksAPI struct{ client *Client }

// GetBooksParams are the parameters of Books.Get.
type GetBooksParams struct {
	// The first of the closed days; by default 30 days before `to`
	From string
	// The last of the closed days; by default the last that is closed
	To string
}

func (params *GetBooksParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
		set(query, "to", params.To)
	}
	return query
}

// Get: Get the state of the books.
//
// The open day, and the closed days of a period of at most 732 days with their hashes. `auberge check` verifies
// these.
//
// Scope: `books:read` or `hotel:manage`.
func (group *BooksAPI) Get(ctx context.Context, hotelID string, params *GetBooksParams, options ...Option) (*Books, error) {
	return send[Books](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/books", hotelID),
		query:  params.query(),
	}, options)
}

// GetAdjustmentsCsvParams are the parameters of Books.GetAdjustmentsCsv.
type GetAdjustmentsCsvParams struct {
	// The first day
	// Required.
	From string
	// The last day, included
	// Required.
	To string
	// Only those of this user or client
	By string
}

func (params *GetAdjustmentsCsvParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
		set(query, "to", params.To)
		set(query, "by", params.By)
	}
	return query
}

// GetAdjustmentsCsv: Get the adjustments by staff as a table.
//
// One CSV file with all items of `listAdjustments`.
//
// Scope: `books:read` or `hotel:manage`.
func (group *BooksAPI) GetAdjustmentsCsv(ctx context.Context, hotelID string, params *GetAdjustmentsCsvParams, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/adjustments.csv", hotelID),
		query:  params.query(),
	}, options)
}

// GetBooksArchiveParams are the parameters of Books.GetArchive.
type GetBooksArchiveParams struct {
	// The first day
	// Required.
	From string
	// The last day, included
	// Required.
	To string
	// Leaves out the PDFs of invoices, which take most of the time
	WithoutPdfs *bool
}

func (params *GetBooksArchiveParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
		set(query, "to", params.To)
		set(query, "without_pdfs", params.WithoutPdfs)
	}
	return query
}

// GetArchive: Get the books of a period as an archive.
//
// A ZIP file for the accountant: the journal of the closed days as CSV, for beancount and as DATEV batches, the
// trial balance, the cash book, and the invoices and credit notes that were issued in the period, at most
// 20,000, with their list. The folder `chains` has the hash chains of both days and invoices, which the script
// in the guide to the books verifies. The file is sent while it is written; after a failure, the connection ends
// early. It needs a recent sign-in, and is in the security log.
//
// Scope: `books:read` or `hotel:manage`.
func (group *BooksAPI) GetArchive(ctx context.Context, hotelID string, params *GetBooksArchiveParams, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/books.zip", hotelID),
		query:  params.query(),
	}, options)
}

// GetJournalBeancountParams are the parameters of Books.GetJournalBeancount.
type GetJournalBeancountParams struct {
	// The first day
	// Required.
	From string
	// The last day, included
	// Required.
	To string
}

func (params *GetJournalBeancountParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
		set(query, "to", params.To)
	}
	return query
}

// GetJournalBeancount: Get the journal for beancount.
//
// One file with the entries of the closed days of a period.
//
// Scope: `books:read` or `hotel:manage`.
func (group *BooksAPI) GetJournalBeancount(ctx context.Context, hotelID string, params *GetJournalBeancountParams, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/journal.beancount", hotelID),
		query:  params.query(),
	}, options)
}

// GetJournalCsvParams are the parameters of Books.GetJournalCsv.
type GetJournalCsvParams struct {
	// The first day
	// Required.
	From string
	// The last day, included
	// Required.
	To string
}

func (params *GetJournalCsvParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
		set(query, "to", params.To)
	}
	return query
}

// GetJournalCsv: Get the journal as CSV.
//
// One file with the entries of the closed days of a period.
//
// Scope: `books:read` or `hotel:manage`.
func (group *BooksAPI) GetJournalCsv(ctx context.Context, hotelID string, params *GetJournalCsvParams, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/journal.csv", hotelID),
		query:  params.query(),
	}, options)
}

// GetJournalDatevParams are the parameters of Books.GetJournalDatev.
type GetJournalDatevParams struct {
	// The first day
	// Required.
	From string
	// The last day, included
	// Required.
	To string
}

func (params *GetJournalDatevParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
		set(query, "to", params.To)
	}
	return query
}

// GetJournalDatev: Get the journal as a DATEV batch.
//
// One file in Windows-1252 with the entries of the closed days of a period. A batch has one fiscal year and
// 99,999 rows at most.
//
// Scope: `books:read` or `hotel:manage`.
func (group *BooksAPI) GetJournalDatev(ctx context.Context, hotelID string, params *GetJournalDatevParams, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/journal.datev.csv", hotelID),
		query:  params.query(),
	}, options)
}

// GetTrialBalanceParams are the parameters of Books.GetTrialBalance.
type GetTrialBalanceParams struct {
	// The day at whose end the balances are taken; by default the open day so far
	Date string
}

func (params *GetTrialBalanceParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "date", params.Date)
	}
	return query
}

// GetTrialBalance: Get the trial balance.
//
// Revenue and expenses are those of the fiscal year, and earlier ones are in `retained_earnings`. The balances
// of `deposits` are the prepayments by their rate of VAT.
//
// Scope: `books:read` or `hotel:manage`.
func (group *BooksAPI) GetTrialBalance(ctx context.Context, hotelID string, params *GetTrialBalanceParams, options ...Option) (*TrialBalance, error) {
	return send[TrialBalance](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/trial-balance", hotelID),
		query:  params.query(),
	}, options)
}

// ListAdjustmentsParams are the parameters of Books.ListAdjustments.
type ListAdjustmentsParams struct {
	// The first day
	// Required.
	From string
	// The last day, included
	// Required.
	To string
	// Only those of this user or client
	By string
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListAdjustmentsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
		set(query, "to", params.To)
		set(query, "by", params.By)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListAdjustments: List the adjustments by staff.
//
// Discounts, agreed prices, voids, write-offs, reversals, refunds, moved credit and payouts with their authors,
// by date, for at most 732 days.
//
// Scope: `books:read` or `hotel:manage`.
func (group *BooksAPI) ListAdjustments(ctx context.Context, hotelID string, params *ListAdjustmentsParams, options ...Option) (*AdjustmentPage, error) {
	return send[AdjustmentPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/adjustments", hotelID),
		query:  params.query(),
	}, options)
}

// ListAdjustmentsAll returns what ListAdjustments returns, from all pages. Pages are read when they are needed.
func (group *BooksAPI) ListAdjustmentsAll(ctx context.Context, hotelID string, params *ListAdjustmentsParams, options ...Option) *Iterator[Adjustment] {
	var next ListAdjustmentsParams
	if params != nil {
		next = *params
	}
	return &Iterator[Adjustment]{next: func(cursor string) (*page[Adjustment], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListAdjustments(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Adjustment]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ListJournalEntriesParams are the parameters of Books.ListJournalEntries.
type ListJournalEntriesParams struct {
	// The first day
	// Required.
	From string
	// The last day, included
	// Required.
	To string
	// Also the entries that the open day has so far
	Preview *bool
	// The maximum number of items of the page; 1,000 by default
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListJournalEntriesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
		set(query, "to", params.To)
		set(query, "preview", params.Preview)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListJournalEntries: List the entries of the journal.
//
// Those of the closed days of a period, by date. They never change.
//
// Scope: `books:read` or `hotel:manage`.
func (group *BooksAPI) ListJournalEntries(ctx context.Context, hotelID string, params *ListJournalEntriesParams, options ...Option) (*JournalEntryPage, error) {
	return send[JournalEntryPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/journal", hotelID),
		query:  params.query(),
	}, options)
}

// ListJournalEntriesAll returns what ListJournalEntries returns, from all pages. Pages are read when they are needed.
func (group *BooksAPI) ListJournalEntriesAll(ctx context.Context, hotelID string, params *ListJournalEntriesParams, options ...Option) *Iterator[JournalEntry] {
	var next ListJournalEntriesParams
	if params != nil {
		next = *params
	}
	return &Iterator[JournalEntry]{next: func(cursor string) (*page[JournalEntry], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListJournalEntries(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[JournalEntry]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ListLedgerBalancesParams are the parameters of Books.ListLedgerBalances.
type ListLedgerBalancesParams struct {
	// The day at whose end the balances are taken; by default the open day so far
	Date string
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListLedgerBalancesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "date", params.Date)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListLedgerBalances: List the balances of a ledger.
//
// A ledger divides the account of the same name by reservation, company or portal. Balances of 0 are left out.
//
// Scope: `books:read` or `hotel:manage`.
func (group *BooksAPI) ListLedgerBalances(ctx context.Context, hotelID string, ledger string, params *ListLedgerBalancesParams, options ...Option) (*LedgerBalancePage, error) {
	return send[LedgerBalancePage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/ledgers/{ledger}", hotelID, ledger),
		query:  params.query(),
	}, options)
}

// ListLedgerBalancesAll returns what ListLedgerBalances returns, from all pages. Pages are read when they are needed.
func (group *BooksAPI) ListLedgerBalancesAll(ctx context.Context, hotelID string, ledger string, params *ListLedgerBalancesParams, options ...Option) *Iterator[LedgerBalance] {
	var next ListLedgerBalancesParams
	if params != nil {
		next = *params
	}
	return &Iterator[LedgerBalance]{next: func(cursor string) (*page[LedgerBalance], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListLedgerBalances(ctx, hotelID, ledger, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[LedgerBalance]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// CalendarFeedsAPI has the operations of this group.
type CalendarFeedsAPI struct{ client *Client }

// Add: Read a portal's calendar feed.
//
// It is fetched now and every 15 minutes. Its events become closures of the room. Give the portal the
// `calendar_url` in return. A file that cannot be read changes nothing. Repeating the request returns the same
// feed.
//
// Scope: `feeds:write` or `hotel:manage`.
func (group *CalendarFeedsAPI) Add(ctx context.Context, hotelID string, body *CalendarFeedCreate, options ...Option) (*CalendarFeed, error) {
	return send[CalendarFeed](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/feeds", hotelID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// CreateClosureReservation: Make a reservation of a closure.
//
// It is a confirmed reservation of the portal in the feed's room. Its guest has the portal's name until you
// change it. Portals join neighbouring bookings, so it may take only some of the closure's nights. 409
// `room-taken` if a night has a stay already.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *CalendarFeedsAPI) CreateClosureReservation(ctx context.Context, hotelID string, feedID string, body *ClosureReservationCreate, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/feeds/{feed_id}/reservations", hotelID, feedID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Delete: Stop reading a calendar feed.
//
// Its closures end. The reservations that were made of them stay.
//
// Scope: `feeds:write` or `hotel:manage`.
func (group *CalendarFeedsAPI) Delete(ctx context.Context, hotelID string, feedID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/hotels/{hotel_id}/feeds/{feed_id}", hotelID, feedID),
	}, options)
}

// DismissTasks: Dismiss the tasks of a calendar feed.
//
// They leave `feed_tasks` of the night audit, except for `stale`, `reopening`, `arriving` and
// `possible_duplicate`, which end with their cause. No closure changes.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *CalendarFeedsAPI) DismissTasks(ctx context.Context, hotelID string, feedID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/feeds/{feed_id}/dismiss", hotelID, feedID),
		keyed:  true,
	}, options)
}

// Get: Get a portal's calendar feed.
//
// With the result of its last fetch.
//
// Scope: `feeds:read` or `feeds:write` or `hotel:manage`.
func (group *CalendarFeedsAPI) Get(ctx context.Context, hotelID string, feedID string, options ...Option) (*CalendarFeed, error) {
	return send[CalendarFeed](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/feeds/{feed_id}", hotelID, feedID),
	}, options)
}

// ListCalendarFeedsParams are the parameters of CalendarFeeds.List.
type ListCalendarFeedsParams struct {
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListCalendarFeedsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List the portals' calendar feeds.
//
// For managers.
//
// Scope: `feeds:read` or `feeds:write` or `hotel:manage`.
func (group *CalendarFeedsAPI) List(ctx context.Context, hotelID string, params *ListCalendarFeedsParams, options ...Option) (*CalendarFeedPage, error) {
	return send[CalendarFeedPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/feeds", hotelID),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *CalendarFeedsAPI) ListAll(ctx context.Context, hotelID string, params *ListCalendarFeedsParams, options ...Option) *Iterator[CalendarFeed] {
	var next ListCalendarFeedsParams
	if params != nil {
		next = *params
	}
	return &Iterator[CalendarFeed]{next: func(cursor string) (*page[CalendarFeed], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[CalendarFeed]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ListClosuresParams are the parameters of CalendarFeeds.ListClosures.
type ListClosuresParams struct {
	// The first night
	// Required.
	From string
	// The last night, included
	// Required.
	To string
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListClosuresParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
		set(query, "to", params.To)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListClosures: List the closures of rooms.
//
// The periods that portals' calendar feeds have closed, if they have a night in the range. They can reach beyond
// it. They include neither our own nights that a portal repeats, nor the nights of that portal's reservations.
//
// Scope: `rooms:read` or `feeds:read` or `hotel:write` or `rooms:write` or `desk:write` or `feeds:write` or
// `exports:read` or `hotel:manage`.
func (group *CalendarFeedsAPI) ListClosures(ctx context.Context, hotelID string, params *ListClosuresParams, options ...Option) (*ClosurePage, error) {
	return send[ClosurePage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/closures", hotelID),
		query:  params.query(),
	}, options)
}

// ListClosuresAll returns what ListClosures returns, from all pages. Pages are read when they are needed.
func (group *CalendarFeedsAPI) ListClosuresAll(ctx context.Context, hotelID string, params *ListClosuresParams, options ...Option) *Iterator[Closure] {
	var next ListClosuresParams
	if params != nil {
		next = *params
	}
	return &Iterator[Closure]{next: func(cursor string) (*page[Closure], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListClosures(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Closure]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// Refresh: Fetch a calendar feed now.
//
// The result is in the list of feeds within some seconds.
//
// Scope: `feeds:write` or `hotel:manage`.
func (group *CalendarFeedsAPI) Refresh(ctx context.Context, hotelID string, feedID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/feeds/{feed_id}/refresh", hotelID, feedID),
		keyed:  true,
	}, options)
}

// Update: Change a calendar feed.
//
// With `only_reservations`, all nights that Airbnb lists as not available go on sale at once, also those that
// the host has blocked.
//
// Scope: `feeds:write` or `hotel:manage`.
func (group *CalendarFeedsAPI) Update(ctx context.Context, hotelID string, feedID string, body *CalendarFeedUpdate, options ...Option) (*CalendarFeed, error) {
	return send[CalendarFeed](ctx, group.client, call{
		method: http.MethodPatch,
		path:   expand("/v1/hotels/{hotel_id}/feeds/{feed_id}", hotelID, feedID),
		body:   optional(body),
	}, options)
}

// CalendarsAPI has the operations of this group.
type CalendarsAPI struct{ client *Client }

// GetAriParams are the parameters of Calendars.GetAri.
type GetAriParams struct {
	// The first night
	// Required.
	From string
	// The last night, included
	// Required.
	To string
}

func (params *GetAriParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
		set(query, "to", params.To)
	}
	return query
}

// GetAri: Get availability, rates and restrictions for a channel.
//
// One item for each night of each public rate plan that is on sale, with all restrictions of the calendar and of
// the rate plan. A stay is offered to guests exactly if these allow it. At most 732 nights and 2,000,000
// amounts; there is one page. Read it again after midnight at the hotel, when advance-purchase windows move.
//
// Scope: `rates:read` or `rates:write` or `channel:write` or `connections:write` or `exports:read` or
// `hotel:manage`.
func (group *CalendarsAPI) GetAri(ctx context.Context, hotelID string, params *GetAriParams, options ...Option) (*Ari, error) {
	return send[Ari](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/ari", hotelID),
		query:  params.query(),
	}, options)
}

// GetHotelCalendarParams are the parameters of Calendars.GetForHotel.
type GetHotelCalendarParams struct {
	// The first night
	// Required.
	From string
	// The last night, included
	// Required.
	To string
}

func (params *GetHotelCalendarParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
		set(query, "to", params.To)
	}
	return query
}

// GetForHotel: Get the calendar of all room types.
//
// Rates, availability and restrictions for at most 732 nights. There is one page. The `ETag` works like that of
// `getCalendar`.
//
// Scope: `rates:read` or `rates:write` or `channel:write` or `connections:write` or `exports:read` or
// `hotel:manage`.
func (group *CalendarsAPI) GetForHotel(ctx context.Context, hotelID string, params *GetHotelCalendarParams, options ...Option) (*RoomTypeCalendarPage, error) {
	return send[RoomTypeCalendarPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/calendar", hotelID),
		query:  params.query(),
	}, options)
}

// GetCalendarParams are the parameters of Calendars.GetForRoomType.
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

// GetForRoomType: Get the calendar of a room type.
//
// One item for each night: rates, inventory, restrictions, and the rooms that are held or sold. At most 732
// nights. For `If-Match`, the `ETag` holds until any of the hotel's prices, inventory or restrictions are set: a
// booking does not end it.
//
// Scope: `rates:read` or `rates:write` or `channel:write` or `connections:write` or `exports:read` or
// `hotel:manage`.
func (group *CalendarsAPI) GetForRoomType(ctx context.Context, hotelID string, roomTypeID string, params *GetCalendarParams, options ...Option) (*CalendarNightPage, error) {
	return send[CalendarNightPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/room-types/{room_type_id}/calendar", hotelID, roomTypeID),
		query:  params.query(),
	}, options)
}

// ListCalendarChangesParams are the parameters of Calendars.ListChanges.
type ListCalendarChangesParams struct {
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListCalendarChangesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListChanges: List the latest changes of the calendars.
//
// The latest 200 changes of rates, inventory and restrictions of all room types, the newest first. Older ones
// are not kept.
//
// Scope: `rates:read` or `rates:write` or `channel:write` or `connections:write` or `exports:read` or
// `hotel:manage`.
func (group *CalendarsAPI) ListChanges(ctx context.Context, hotelID string, params *ListCalendarChangesParams, options ...Option) (*CalendarChangePage, error) {
	return send[CalendarChangePage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/calendar-changes", hotelID),
		query:  params.query(),
	}, options)
}

// ListChangesAll returns what ListChanges returns, from all pages. Pages are read when they are needed.
func (group *CalendarsAPI) ListChangesAll(ctx context.Context, hotelID string, params *ListCalendarChangesParams, options ...Option) *Iterator[CalendarChange] {
	var next ListCalendarChangesParams
	if params != nil {
		next = *params
	}
	return &Iterator[CalendarChange]{next: func(cursor string) (*page[CalendarChange], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListChanges(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[CalendarChange]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// SetHotelCalendarParams are the parameters of Calendars.SetForHotel.
type SetHotelCalendarParams struct {
	// If true, nothing changes: the response is the result that the update would have
	DryRun *bool
}

func (params *SetHotelCalendarParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "dry_run", params.DryRun)
	}
	return query
}

// SetForHotel: Set rates, inventory or restrictions of many nights and room types.
//
// All updates apply, or none. They are one change, which can be undone. Each room type gets one `rates.updated`
// event if its prices or restrictions are set, and one `availability.updated` event if its inventory or its
// closed nights are.
//
// Scope: `rates:write` or `hotel:manage`.
func (group *CalendarsAPI) SetForHotel(ctx context.Context, hotelID string, body *HotelCalendarUpdate, params *SetHotelCalendarParams, options ...Option) (*CalendarUpdateResult, error) {
	return send[CalendarUpdateResult](ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/hotels/{hotel_id}/calendar", hotelID),
		query:  params.query(),
		body:   optional(body),
	}, options)
}

// SetCalendarParams are the parameters of Calendars.SetForRoomType.
type SetCalendarParams struct {
	// If true, nothing changes: the response is the result that the update would have
	DryRun *bool
}

func (params *SetCalendarParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "dry_run", params.DryRun)
	}
	return query
}

// SetForRoomType: Set rates, inventory or restrictions for a range of nights.
//
// Applies to all nights or to none. An inventory below the rooms held and sold is refused; the problem names the
// night. `If-Match` takes the `ETag` of `getCalendar`.
//
// Scope: `rates:write` or `hotel:manage`.
func (group *CalendarsAPI) SetForRoomType(ctx context.Context, hotelID string, roomTypeID string, body *CalendarUpdate, params *SetCalendarParams, options ...Option) (*CalendarUpdateResult, error) {
	return send[CalendarUpdateResult](ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/hotels/{hotel_id}/room-types/{room_type_id}/calendar", hotelID, roomTypeID),
		query:  params.query(),
		body:   optional(body),
	}, options)
}

// UndoChange: Undo a change of a calendar.
//
// Its nights get the values that they had before. 409 `changed-later` if a later change concerns the same
// nights: undo that one first. Repeating it changes nothing.
//
// Scope: `rates:write` or `hotel:manage`.
func (group *CalendarsAPI) UndoChange(ctx context.Context, hotelID string, changeNumber int64, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/hotels/{hotel_id}/calendar-changes/{change_number}", hotelID, changeNumber),
	}, options)
}

// CashBookAPI has the operations of this group.
type CashBookAPI struct{ client *Client }

// CreateEntry: Add an entry to the cash book.
//
// It counts on the present business day, and goes into the journal without its reason. A `count` enters its
// difference, so that the balance is the cash that was counted. 422 if more would leave the drawer than it has.
//
// Scope: `billing:write` or `hotel:manage`.
func (group *CashBookAPI) CreateEntry(ctx context.Context, hotelID string, body *CashEntryCreate, options ...Option) (*CashEntry, error) {
	return send[CashEntry](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/cash-book/entries", hotelID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// GetCashDayParams are the parameters of CashBook.GetDay.
type GetCashDayParams struct {
	// The business date; by default the present one
	Date string
}

func (params *GetCashDayParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "date", params.Date)
	}
	return query
}

// GetDay: Get a day of the cash book.
//
// The cash in the drawer, the takings by method, and the cash that each person has handled.
//
// Scope: `billing:write` or `books:read` or `hotel:manage`.
func (group *CashBookAPI) GetDay(ctx context.Context, hotelID string, params *GetCashDayParams, options ...Option) (*CashDay, error) {
	return send[CashDay](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/cash-book", hotelID),
		query:  params.query(),
	}, options)
}

// GetEntry: Get an entry of the cash book.
//
// With the number of its reversal, if it has one.
//
// Scope: `billing:write` or `books:read` or `hotel:manage`.
func (group *CashBookAPI) GetEntry(ctx context.Context, hotelID string, entryNumber int64, options ...Option) (*CashEntry, error) {
	return send[CashEntry](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/cash-book/entries/{entry_number}", hotelID, entryNumber),
	}, options)
}

// ListCashEntriesParams are the parameters of CashBook.ListEntries.
type ListCashEntriesParams struct {
	// The business date; by default the present one
	Date string
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListCashEntriesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "date", params.Date)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListEntries: List the entries of the cash book.
//
// Those of one business day, the oldest first. Payments and refunds in cash are entered automatically.
//
// Scope: `billing:write` or `books:read` or `hotel:manage`.
func (group *CashBookAPI) ListEntries(ctx context.Context, hotelID string, params *ListCashEntriesParams, options ...Option) (*CashEntryPage, error) {
	return send[CashEntryPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/cash-book/entries", hotelID),
		query:  params.query(),
	}, options)
}

// ListEntriesAll returns what ListEntries returns, from all pages. Pages are read when they are needed.
func (group *CashBookAPI) ListEntriesAll(ctx context.Context, hotelID string, params *ListCashEntriesParams, options ...Option) *Iterator[CashEntry] {
	var next ListCashEntriesParams
	if params != nil {
		next = *params
	}
	return &Iterator[CashEntry]{next: func(cursor string) (*page[CashEntry], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListEntries(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[CashEntry]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ReverseEntry: Reverse an entry of the cash book.
//
// For one that staff has made by mistake. Returns the reversal, which counts on the present business day.
// Repeating it changes nothing. A payment or a refund is corrected on its reservation or company.
//
// Scope: `billing:write` or `hotel:manage`.
func (group *CashBookAPI) ReverseEntry(ctx context.Context, hotelID string, entryNumber int64, options ...Option) (*CashEntry, error) {
	return send[CashEntry](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/cash-book/entries/{entry_number}/reverse", hotelID, entryNumber),
		keyed:  true,
	}, options)
}

// ChannelConnectionsAPI has the operations of this group.
type ChannelConnectionsAPI struct{ client *Client }

// Close: Close the rooms and switch off.
//
// Closes all nights of the mapped rooms at the channel manager, and removes their prices. The connection is on
// and `closing` until that was read back, which takes a few minutes, and then switches itself off. Setting
// `active` ends this at once.
//
// Scope: `connections:write` or `hotel:manage`.
func (group *ChannelConnectionsAPI) Close(ctx context.Context, hotelID string, options ...Option) (*ChannelConnection, error) {
	return send[ChannelConnection](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/channel-connection/close", hotelID),
		keyed:  true,
	}, options)
}

// Compare: Compare with the channel manager now.
//
// Has its listings read again. If the connection is on, all nights and bookings are compared too, as they are
// daily. The result is in the connection once `comparing` is false.
//
// Scope: `connections:write` or `hotel:manage`.
func (group *ChannelConnectionsAPI) Compare(ctx context.Context, hotelID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/channel-connection/compare", hotelID),
		keyed:  true,
	}, options)
}

// Delete: Disconnect the channel manager.
//
// Deletes the mapping and revokes the tokens. Reservations stay. The channel manager keeps selling with its last
// values.
//
// Scope: `connections:write` or `hotel:manage`.
func (group *ChannelConnectionsAPI) Delete(ctx context.Context, hotelID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/hotels/{hotel_id}/channel-connection", hotelID),
	}, options)
}

// Get: Get the connection to a channel manager.
//
// With the channel manager's listings, the mapping, the backlog, the differences and any failure. Tokens are
// never returned.
//
// Scope: `connections:write` or `hotel:manage`.
func (group *ChannelConnectionsAPI) Get(ctx context.Context, hotelID string, options ...Option) (*ChannelConnection, error) {
	return send[ChannelConnection](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/channel-connection", hotelID),
	}, options)
}

// PreviewChannelConnectionParams are the parameters of ChannelConnections.Preview.
type PreviewChannelConnectionParams struct {
	// The first night; today by default. The preview stays within the nights that are sent.
	From string
}

func (params *PreviewChannelConnectionParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
	}
	return query
}

// Preview: Preview what the channel manager gets.
//
// 14 nights of each mapped room, and notes on all 500 nights that are sent. Without a stored mapping, one is
// suggested by names. 404 until a listing of the channel manager has been read.
//
// Scope: `connections:write` or `hotel:manage`.
func (group *ChannelConnectionsAPI) Preview(ctx context.Context, hotelID string, params *PreviewChannelConnectionParams, options ...Option) (*ChannelPreview, error) {
	return send[ChannelPreview](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/channel-connection/preview", hotelID),
		query:  params.query(),
	}, options)
}

// ReplaceWebhookKey: Replace the key of the channel manager's webhook.
//
// The old `webhook_url` stops working at once. Until the new one is entered at the channel manager, bookings
// arrive by polling.
//
// Scope: `connections:write` or `hotel:manage`.
func (group *ChannelConnectionsAPI) ReplaceWebhookKey(ctx context.Context, hotelID string, options ...Option) (*ChannelConnection, error) {
	return send[ChannelConnection](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/channel-connection/replace-webhook-key", hotelID),
		keyed:  true,
	}, options)
}

// Set: Connect a channel manager.
//
// Exchanges an invite code of Beds24 for tokens, and reads the account's listings. If that takes more than a few
// seconds, the `status` is still `connecting`. A refused code is the connection's `failure`. An existing
// connection keeps its mapping. The connection has not been tried against the live service of Beds24.
//
// Scope: `connections:write` or `hotel:manage`.
func (group *ChannelConnectionsAPI) Set(ctx context.Context, hotelID string, body *ChannelConnectionCreate, options ...Option) (*ChannelConnection, error) {
	return send[ChannelConnection](ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/hotels/{hotel_id}/channel-connection", hotelID),
		body:   optional(body),
	}, options)
}

// Update: Map rooms and rates, or switch the connection.
//
// While it is on, the availability, prices and restrictions of the mapped rooms are overwritten at the channel
// manager, and its bookings become reservations. A room that leaves the mapping is closed there.
//
// Scope: `connections:write` or `hotel:manage`.
func (group *ChannelConnectionsAPI) Update(ctx context.Context, hotelID string, body *ChannelConnectionUpdate, options ...Option) (*ChannelConnection, error) {
	return send[ChannelConnection](ctx, group.client, call{
		method: http.MethodPatch,
		path:   expand("/v1/hotels/{hotel_id}/channel-connection", hotelID),
		body:   optional(body),
	}, options)
}

// ChannelMessagesAPI has the operations of this group.
type ChannelMessagesAPI struct{ client *Client }

// Accept: Accept a message with doubts.
//
// Answers its `doubts`; an unknown status then counts as confirmed. The body has the right amounts, which need
// `refunds:write`. One that is absent stays as it was read. The response is that of `resolveChannelMessage`.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *ChannelMessagesAPI) Accept(ctx context.Context, hotelID string, messageID string, body *ChannelAmounts, options ...Option) (*ChannelMessage, error) {
	return send[ChannelMessage](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/channel-messages/{message_id}/accept", hotelID, messageID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// ListChannelMessagesParams are the parameters of ChannelMessages.List.
type ListChannelMessagesParams struct {
	// Only those with this status
	Status ChannelMessageStatus
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListChannelMessagesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "status", params.Status)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List the messages from portals.
//
// The latest message about each booking, the newest first. One that is applied or dismissed has no guest, and is
// removed a month or two after the departure.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *ChannelMessagesAPI) List(ctx context.Context, hotelID string, params *ListChannelMessagesParams, options ...Option) (*ChannelMessagePage, error) {
	return send[ChannelMessagePage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/channel-messages", hotelID),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *ChannelMessagesAPI) ListAll(ctx context.Context, hotelID string, params *ListChannelMessagesParams, options ...Option) *Iterator[ChannelMessage] {
	var next ListChannelMessagesParams
	if params != nil {
		next = *params
	}
	return &Iterator[ChannelMessage]{next: func(cursor string) (*page[ChannelMessage], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[ChannelMessage]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// MapRoom: Map the room of a message.
//
// Answers the problem `unmapped_room`, also for the later revisions of this booking. The response is that of
// `resolveChannelMessage`.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *ChannelMessagesAPI) MapRoom(ctx context.Context, hotelID string, messageID string, body *ChannelMessageRoom, options ...Option) (*ChannelMessage, error) {
	return send[ChannelMessage](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/channel-messages/{message_id}/map-room", hotelID, messageID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Resolve: Resolve a message from a portal.
//
// Decides its clashes, pairs it with an import, or dismisses it. Returns the message after it was applied again.
// 404 if a later revision has replaced the message, and 409 if it has no such problem.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *ChannelMessagesAPI) Resolve(ctx context.Context, hotelID string, messageID string, body *ChannelMessageResolve, options ...Option) (*ChannelMessage, error) {
	return send[ChannelMessage](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/channel-messages/{message_id}/resolve", hotelID, messageID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// SetRate: Set the rate of exchange of a message.
//
// Answers the problem `currency`, also for the later revisions of this booking. The response is that of
// `resolveChannelMessage`.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *ChannelMessagesAPI) SetRate(ctx context.Context, hotelID string, messageID string, body *ChannelMessageRate, options ...Option) (*ChannelMessage, error) {
	return send[ChannelMessage](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/channel-messages/{message_id}/set-rate", hotelID, messageID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// ChannelReservationsAPI has the operations of this group.
type ChannelReservationsAPI struct{ client *Client }

// Get: Get a portal's reservation.
//
// With `channel:write`, one that you have delivered; with `reservations:read`, any of the hotel's. The further
// parts of a long or large one have the ids `ID%2Fpart-2` and so on. 202 returns its message, if that has made
// no reservation.
//
// Scope: `channel:write` or `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or
// `exports:read` or `hotel:manage`.
func (group *ChannelReservationsAPI) Get(ctx context.Context, hotelID string, channel string, externalID string, options ...Option) (*ChannelDelivery, error) {
	return send[ChannelDelivery](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/channel-reservations/{channel}/{external_id}", hotelID, channel, externalID),
	}, options)
}

// Put: Deliver a portal's reservation.
//
// Creates, changes or cancels it, with the portal's own prices. Safe to repeat, and in any order. A revision
// applies only its differences from the last one, so the desk's changes stay, and it never refunds or charges.
// Restrictions do not apply. If no room is left, it is still recorded: `warnings` has `overbooked`, and the
// hotel is mailed. Once the guest has arrived, a cancellation no longer changes the stay, and after the stay no
// revision does: `warnings` then has `not_applied`.
//
// 202 returns the stored `channel_message` instead, which need not be sent again. It waits for staff if it has
// an unknown room type, another currency, or a change that clashes with the desk's, and while it is `requested`.
// Its known rooms are taken meanwhile.
//
// More than 60 nights or 10 rooms become several reservations, with the references `ID`, `ID/part-2` and so on.
// The response is the first, and `If-Match` takes its `ETag`.
//
// A reservation that another client or the hotel's connection has delivered gets 403, unless the token also has
// `desk:write`.
//
// Scope: `channel:write` or `hotel:manage`.
func (group *ChannelReservationsAPI) Put(ctx context.Context, hotelID string, channel string, externalID string, body *ChannelReservation, options ...Option) (*ChannelDelivery, error) {
	return send[ChannelDelivery](ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/hotels/{hotel_id}/channel-reservations/{channel}/{external_id}", hotelID, channel, externalID),
		body:   optional(body),
	}, options)
}

// CitiesAPI has the operations of this group.
type CitiesAPI struct{ client *Client }

// ListCitiesParams are the parameters of Cities.List.
type ListCitiesParams struct {
	// A name or the beginning of one, optionally followed by a region or a country, such as `Paris, Texas`. If
	// omitted, the most populous cities are returned.
	Q string
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListCitiesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "q", params.Q)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List cities.
//
// Returns the cities that a text can mean: whole names and beginnings of names in any language or script,
// regions, and codes of airports. Names in English, in the local language, and in the languages of
// `Accept-Language` come before names in other languages, and cities with hotels before others. Names with
// typing errors are found if nothing else matches. Smaller towns are listed while a hotel names them. The list
// ends after the best 100 matches.
func (group *CitiesAPI) List(ctx context.Context, params *ListCitiesParams, options ...Option) (*CityMatchPage, error) {
	return send[CityMatchPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/cities"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *CitiesAPI) ListAll(ctx context.Context, params *ListCitiesParams, options ...Option) *Iterator[CityMatch] {
	var next ListCitiesParams
	if params != nil {
		next = *params
	}
	return &Iterator[CityMatch]{next: func(cursor string) (*page[CityMatch], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[CityMatch]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ClientsAPI has the operations of this group.
type ClientsAPI struct{ client *Client }

// Create: Create a client.
//
// The response contains the secret, which cannot be read again. If you create a client twice, revoke one of
// them.
//
// The reply is a secret, so `Idempotency-Key` is refused.
//
// Scope: `cluster:manage`.
func (group *ClientsAPI) Create(ctx context.Context, body *OAuthClientCreate, options ...Option) (*OAuthClientCredentials, error) {
	return send[OAuthClientCredentials](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/clients"),
		body:   optional(body),
	}, options)
}

// CreateForHotel: Create a client for a hotel.
//
// It gets tokens with `client_credentials`, and has its scopes at this hotel only. Your token must have each of
// them, but `desk:write` for `reservations:write`, and `billing:write` for `payments:write`. The response
// contains the secret, which cannot be read again. A hotel has at most 50 clients.
//
// The reply is a secret, so `Idempotency-Key` is refused.
//
// Scope: `staff:write`.
func (group *ClientsAPI) CreateForHotel(ctx context.Context, hotelID string, body *HotelClientCreate, options ...Option) (*OAuthClientCredentials, error) {
	return send[OAuthClientCredentials](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/clients", hotelID),
		body:   optional(body),
	}, options)
}

// Get: Get a client.
//
// Without its secret, which is stored as a hash only.
//
// Scope: `cluster:read` or `cluster:manage`.
func (group *ClientsAPI) Get(ctx context.Context, clientID string, options ...Option) (*OAuthClient, error) {
	return send[OAuthClient](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/clients/{client_id}", clientID),
	}, options)
}

// ListClientsParams are the parameters of Clients.List.
type ListClientsParams struct {
	// Only if created or revoked at or after this instant
	UpdatedSince time.Time
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListClientsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "updated_since", params.UpdatedSince)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List clients.
//
// Sorted by id, including revoked clients.
//
// Scope: `cluster:read` or `cluster:manage`.
func (group *ClientsAPI) List(ctx context.Context, params *ListClientsParams, options ...Option) (*OAuthClientPage, error) {
	return send[OAuthClientPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/clients"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *ClientsAPI) ListAll(ctx context.Context, params *ListClientsParams, options ...Option) *Iterator[OAuthClient] {
	var next ListClientsParams
	if params != nil {
		next = *params
	}
	return &Iterator[OAuthClient]{next: func(cursor string) (*page[OAuthClient], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[OAuthClient]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ListHotelClientsParams are the parameters of Clients.ListForHotel.
type ListHotelClientsParams struct {
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListHotelClientsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListForHotel: List the clients of a hotel.
//
// The oldest first, without those that are revoked. A client that an operator has created is listed if it works
// for this hotel alone, with scopes that a manager can give.
//
// Scope: `staff:read` or `staff:write`.
func (group *ClientsAPI) ListForHotel(ctx context.Context, hotelID string, params *ListHotelClientsParams, options ...Option) (*OAuthClientPage, error) {
	return send[OAuthClientPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/clients", hotelID),
		query:  params.query(),
	}, options)
}

// ListForHotelAll returns what ListForHotel returns, from all pages. Pages are read when they are needed.
func (group *ClientsAPI) ListForHotelAll(ctx context.Context, hotelID string, params *ListHotelClientsParams, options ...Option) *Iterator[OAuthClient] {
	var next ListHotelClientsParams
	if params != nil {
		next = *params
	}
	return &Iterator[OAuthClient]{next: func(cursor string) (*page[OAuthClient], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListForHotel(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[OAuthClient]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// Revoke: Revoke a client.
//
// This cannot be undone. The client's tokens become invalid within seconds. Refused for the client that the
// token of the request was issued to, and for the last client that can operate the cluster.
//
// Scope: `cluster:manage`.
func (group *ClientsAPI) Revoke(ctx context.Context, clientID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/clients/{client_id}", clientID),
	}, options)
}

// RevokeForHotel: Revoke a client of a hotel.
//
// This cannot be undone. The client's tokens become invalid within seconds, and its webhook endpoints are
// deleted.
//
// Scope: `staff:write`.
func (group *ClientsAPI) RevokeForHotel(ctx context.Context, hotelID string, clientID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/hotels/{hotel_id}/clients/{client_id}", hotelID, clientID),
	}, options)
}

// RotateSecret: Rotate a client's secret.
//
// The response contains the new secret, which cannot be read again. The previous secret stays valid for a while,
// so that the client's installations can be changed one after another. Tokens that were issued before stay valid
// until they expire, for at most 10 minutes.
//
// The reply is a secret, so `Idempotency-Key` is refused.
//
// Scope: `cluster:manage`.
func (group *ClientsAPI) RotateSecret(ctx context.Context, clientID string, body *OAuthClientRotateSecret, options ...Option) (*OAuthClientCredentials, error) {
	return send[OAuthClientCredentials](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/clients/{client_id}/secret", clientID),
		body:   optional(body),
	}, options)
}

// TakeOverHotel: Take over a client of a hotel.
//
// You become its `creator_id`, so that it goes on working when its creator leaves.
//
// Scope: `staff:write`.
func (group *ClientsAPI) TakeOverHotel(ctx context.Context, hotelID string, clientID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/clients/{client_id}/take-over", hotelID, clientID),
		keyed:  true,
	}, options)
}

// Update: Change a client.
//
// Users need not consent again. If the client loses scopes or hotels, its access tokens are revoked, and its
// sessions, webhooks and invitations lose them too. Lists are replaced as a whole. The client type cannot be
// changed: create another client.
//
// Scope: `cluster:manage`.
func (group *ClientsAPI) Update(ctx context.Context, clientID string, body *OAuthClientUpdate, options ...Option) (*OAuthClient, error) {
	return send[OAuthClient](ctx, group.client, call{
		method: http.MethodPatch,
		path:   expand("/v1/clients/{client_id}", clientID),
		body:   optional(body),
	}, options)
}

// ClusterAPI has the operations of this group.
type ClusterAPI struct{ client *Client }

// CheckClusterParams are the parameters of Cluster.Check.
type CheckClusterParams struct {
	// Continues the check whose response had this `next_id`
	ID string
}

func (params *CheckClusterParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "id", params.ID)
	}
	return query
}

// Check: Check every invariant.
//
// Checks the invariants of every group, and compares the states of its replicas as of the same log entry. Calls
// are served meanwhile. If the response has a `next_id`, the check is in progress: repeat the request with it.
//
// Scope: `cluster:read` or `cluster:manage`.
func (group *ClusterAPI) Check(ctx context.Context, params *CheckClusterParams, options ...Option) (*ClusterCheck, error) {
	return send[ClusterCheck](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/cluster/check"),
		query:  params.query(),
		keyed:  true,
	}, options)
}

// ConfigureClusterParams are the parameters of Cluster.Configure.
type ConfigureClusterParams struct {
	// Return the changes without applying them
	DryRun *bool
}

func (params *ConfigureClusterParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "dry_run", params.DryRun)
	}
	return query
}

// Configure: Change settings.
//
// Replicas, placement rules, and the time until a lost node is replaced. The moves that follow start in the
// background. Changes of settings that were fixed when the cluster was created are refused, and, unless it is
// forced, fewer replicas for groups that would be left without a spare one.
//
// Scope: `cluster:manage`.
func (group *ClusterAPI) Configure(ctx context.Context, body *ClusterSettingsUpdate, params *ConfigureClusterParams, options ...Option) (*ClusterSettingsChange, error) {
	return send[ClusterSettingsChange](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/cluster/configure"),
		query:  params.query(),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// CreateToken: Create a token for an outage.
//
// For clients that may read or manage the cluster. Any node issues the token by itself, also while `auth` and
// the directory have lost their majority. It is valid for ten minutes, for reading the cluster, recovering
// groups and upgrades only. For everything else use `/oauth/token`.
//
// The reply is a secret, so `Idempotency-Key` is refused.
func (group *ClusterAPI) CreateToken(ctx context.Context, body *ClusterTokenCreate, options ...Option) (*ClusterToken, error) {
	return send[ClusterToken](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/cluster/token"),
		body:   optional(body),
	}, options)
}

// Get: Get the cluster.
//
// The state of all nodes, groups and active moves, and the conditions that need an operator. Works as long as
// this node does: without the directory, the response shows the node's local view.
//
// Scope: `cluster:read` or `cluster:manage`.
func (group *ClusterAPI) Get(ctx context.Context, options ...Option) (*Cluster, error) {
	return send[Cluster](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/cluster"),
	}, options)
}

// GetClusterHistoryParams are the parameters of Cluster.GetHistory.
type GetClusterHistoryParams struct {
	// Only samples from this instant on
	Since time.Time
	// Seconds that one sample is for. Of several measurements, it has the average of the rates, and otherwise the
	// worst
	StepSeconds int32
}

func (params *GetClusterHistoryParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "since", params.Since)
		set(query, "step_seconds", params.StepSeconds)
	}
	return query
}

// GetHistory: Get the last hours of the nodes.
//
// Requests, durations, errors, queues, disk and memory of each node, for the last six hours at most. While a
// node is down it has no samples. Any node returns the samples of all, also without a majority.
//
// Scope: `cluster:read` or `cluster:manage`.
func (group *ClusterAPI) GetHistory(ctx context.Context, params *GetClusterHistoryParams, options ...Option) (*ClusterHistory, error) {
	return send[ClusterHistory](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/cluster/history"),
		query:  params.query(),
	}, options)
}

// GetSettings: Get the settings of the cluster.
//
// The settings in effect, which may differ from the settings files of the nodes.
//
// Scope: `cluster:read` or `cluster:manage`.
func (group *ClusterAPI) GetSettings(ctx context.Context, options ...Option) (*ClusterSettings, error) {
	return send[ClusterSettings](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/cluster/settings"),
	}, options)
}

// ListAuditParams are the parameters of Cluster.ListAudit.
type ListAuditParams struct {
	// Only entries from this instant on
	UpdatedSince time.Time
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListAuditParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "updated_since", params.UpdatedSince)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListAudit: Get the audit log.
//
// Newest first; the oldest entries are dropped. A single node has none.
//
// Scope: `cluster:read` or `cluster:manage`.
func (group *ClusterAPI) ListAudit(ctx context.Context, params *ListAuditParams, options ...Option) (*AuditRecordPage, error) {
	return send[AuditRecordPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/cluster/audit"),
		query:  params.query(),
	}, options)
}

// ListAuditAll returns what ListAudit returns, from all pages. Pages are read when they are needed.
func (group *ClusterAPI) ListAuditAll(ctx context.Context, params *ListAuditParams, options ...Option) *Iterator[AuditRecord] {
	var next ListAuditParams
	if params != nil {
		next = *params
	}
	return &Iterator[AuditRecord]{next: func(cursor string) (*page[AuditRecord], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListAudit(ctx, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[AuditRecord]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ListOutboxParams are the parameters of Cluster.ListOutbox.
type ListOutboxParams struct {
	// Only rows of this kind
	Kind OutboxRowKind
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListOutboxParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "kind", params.Kind)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListOutbox: List pending and failed outbox rows.
//
// Mails, calls to the bank and messages between services that are not done yet: first the permanent failures,
// which `releaseParked` retries or drops. Rows of leaderless groups and unreachable nodes are omitted.
//
// Scope: `cluster:read` or `cluster:manage`.
func (group *ClusterAPI) ListOutbox(ctx context.Context, params *ListOutboxParams, options ...Option) (*OutboxRowPage, error) {
	return send[OutboxRowPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/cluster/outbox"),
		query:  params.query(),
	}, options)
}

// ListOutboxAll returns what ListOutbox returns, from all pages. Pages are read when they are needed.
func (group *ClusterAPI) ListOutboxAll(ctx context.Context, params *ListOutboxParams, options ...Option) *Iterator[OutboxRow] {
	var next ListOutboxParams
	if params != nil {
		next = *params
	}
	return &Iterator[OutboxRow]{next: func(cursor string) (*page[OutboxRow], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListOutbox(ctx, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[OutboxRow]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// MoveService: Move all groups of a service.
//
// As `createMove` for each group, except those that have a replica on `to_node` already, or none on `from_node`.
// All moves are checked before the first starts.
//
// Scope: `cluster:manage`.
func (group *ClusterAPI) MoveService(ctx context.Context, service string, body *ServiceMove, options ...Option) (*ServiceMoveResult, error) {
	return send[ServiceMoveResult](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/cluster/services/{service}/move", service),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// PlaceServiceParams are the parameters of Cluster.PlaceService.
type PlaceServiceParams struct {
	// Only return the plan
	DryRun *bool
}

func (params *PlaceServiceParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "dry_run", params.DryRun)
	}
	return query
}

// PlaceService: Place a service on chosen nodes.
//
// Moves all its groups there in the background while they serve, and keeps them there. With fewer nodes than
// replicas, its groups get fewer replicas. It is done when the cluster has no active move, and a dry run returns
// neither `plan` nor `violates_placement`.
//
// Scope: `cluster:manage`.
func (group *ClusterAPI) PlaceService(ctx context.Context, service string, body *ServicePlace, params *PlaceServiceParams, options ...Option) (*ServicePlacementChange, error) {
	return send[ServicePlacementChange](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/cluster/services/{service}/place", service),
		query:  params.query(),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// RebalanceClusterParams are the parameters of Cluster.Rebalance.
type RebalanceClusterParams struct {
	// Only return the plan
	DryRun *bool
}

func (params *RebalanceClusterParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "dry_run", params.DryRun)
	}
	return query
}

// Rebalance: Balance groups and leaders over the nodes.
//
// Evens out the measured CPU load, and then the numbers of replicas and leaders. Pinned groups may move too,
// which unpins them. The moves start at once and continue in the background, unless this is a dry run.
//
// Scope: `cluster:manage`.
func (group *ClusterAPI) Rebalance(ctx context.Context, params *RebalanceClusterParams, options ...Option) (*ClusterRebalanceResult, error) {
	return send[ClusterRebalanceResult](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/cluster/rebalance"),
		query:  params.query(),
		keyed:  true,
	}, options)
}

// SetBalancing: Turn automatic balancing on or off.
//
// It is on in a new cluster. A move that has started continues.
//
// Scope: `cluster:manage`.
func (group *ClusterAPI) SetBalancing(ctx context.Context, body *ClusterBalancingUpdate, options ...Option) (*ClusterBalancing, error) {
	return send[ClusterBalancing](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/cluster/balancing"),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// UnpinService: Unpin all groups of a service.
//
// As `unpinGroup` for each group. The nodes that `placeService` has chosen stay.
//
// Scope: `cluster:manage`.
func (group *ClusterAPI) UnpinService(ctx context.Context, service string, options ...Option) (*ClusterBalancing, error) {
	return send[ClusterBalancing](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/cluster/services/{service}/unpin", service),
		keyed:  true,
	}, options)
}

// Vacuum: Remove erased data from the disks.
//
// Each node rewrites the stores in which personal data was erased, and its log, and deletes the mail files about
// that data. Without this request, that happens within 24 hours. Calls are served meanwhile. Repeat the request
// until `pending` is empty.
//
// Scope: `cluster:manage`.
func (group *ClusterAPI) Vacuum(ctx context.Context, options ...Option) (*ClusterVacuum, error) {
	return send[ClusterVacuum](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/cluster/vacuum"),
		keyed:  true,
	}, options)
}

// CompaniesAPI has the operations of this group.
type CompaniesAPI struct{ client *Client }

// AllocatePayment: Settle invoices with the credit of a payment.
//
// Up to 200 at a time. Returns the payment; 409 if it has no credit, or no invoice is open. A new invoice takes
// credit by itself.
//
// Scope: `billing:write` or `hotel:manage`.
func (group *CompaniesAPI) AllocatePayment(ctx context.Context, hotelID string, companyID string, entryNumber int64, body *CompanyPaymentAllocate, options ...Option) (*CompanyEntry, error) {
	return send[CompanyEntry](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/companies/{company_id}/entries/{entry_number}/allocate", hotelID, companyID, entryNumber),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Create: Add a company.
//
// By default it pays the rooms of its reservations, within 30 days of an invoice, and gets no commission.
//
// Scope: `billing:write` or `hotel:manage`.
func (group *CompaniesAPI) Create(ctx context.Context, hotelID string, body *CompanyCreate, options ...Option) (*Company, error) {
	return send[Company](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/companies", hotelID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// CreateInvoice: Invoice a company.
//
// One invoice for all its charges until a date that are on none, in the hotel's series of invoices. It is due
// after the company's `payment_days`, and takes the company's credit as paid. It holds up to 1,000 reservations,
// the earliest first; if it is `incomplete`, ask again.
//
// Scope: `billing:write` or `hotel:manage`.
func (group *CompaniesAPI) CreateInvoice(ctx context.Context, hotelID string, companyID string, body *CompanyInvoiceCreate, options ...Option) (*Invoice, error) {
	return send[Invoice](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/companies/{company_id}/invoices", hotelID, companyID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// CreatePayment: Record a payment of a company.
//
// It belongs to no reservation, and settles up to 200 invoices: those that it names, or else the oldest. An
// excess first reverses the write-offs of the invoices that it names, or else the company's bad debts. The rest
// stays as credit.
//
// Scope: `billing:write` or `hotel:manage`.
func (group *CompaniesAPI) CreatePayment(ctx context.Context, hotelID string, companyID string, body *CompanyPaymentCreate, options ...Option) (*CompanyEntry, error) {
	return send[CompanyEntry](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/companies/{company_id}/payments", hotelID, companyID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// CreateRefund: Record a refund to a company.
//
// The hotel has paid a part of the company's credit back to it; 422 for more than that credit. People need a
// recent sign-in.
//
// Scope: `billing:write` with `refunds:write` or `hotel:manage`.
func (group *CompaniesAPI) CreateRefund(ctx context.Context, hotelID string, companyID string, body *CompanyRefundCreate, options ...Option) (*CompanyEntry, error) {
	return send[CompanyEntry](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/companies/{company_id}/refunds", hotelID, companyID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// CreateSettlement: Settle reservations with a portal or an agent.
//
// Posts one entry with the amounts that a portal has collected for these reservations, less their commission. It
// is offset against the account's other open items, and then against the `payout`. A difference stays open until
// it is paid or written off. `reverseCompanyPayment` takes the entry back. If a reservation changes later, the
// difference is unsettled again.
//
// Scope: `billing:write` or `hotel:manage`.
func (group *CompaniesAPI) CreateSettlement(ctx context.Context, hotelID string, companyID string, body *CompanySettlementCreate, options ...Option) (*CompanyEntry, error) {
	return send[CompanyEntry](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/companies/{company_id}/settlements", hotelID, companyID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// CreateWriteOff: Write off an open item of a company.
//
// A part or the rest of an invoice, or a small credit. Revenue, VAT and the invoice stay as they are, and the
// journal has the expense by the invoice's VAT rates. A credit note reverses it, and so does a later payment as
// far as it covers it. People need a recent sign-in.
//
// Scope: `refunds:write` or `hotel:manage`.
func (group *CompaniesAPI) CreateWriteOff(ctx context.Context, hotelID string, companyID string, body *CompanyWriteOffCreate, options ...Option) (*CompanyEntry, error) {
	return send[CompanyEntry](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/companies/{company_id}/write-offs", hotelID, companyID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Get: Get a company.
//
// Its details and its terms. Its account is a resource of its own.
//
// Scope: `invoices:read` or `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or
// `books:read` or `exports:read` or `hotel:manage`.
func (group *CompaniesAPI) Get(ctx context.Context, hotelID string, companyID string, options ...Option) (*Company, error) {
	return send[Company](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/companies/{company_id}", hotelID, companyID),
	}, options)
}

// GetAccount: Get the account of a company.
//
// Its open items by age, and the reservations with charges that are on no invoice.
//
// Scope: `invoices:read` or `billing:write` or `books:read` or `exports:read` or `hotel:manage`.
func (group *CompaniesAPI) GetAccount(ctx context.Context, hotelID string, companyID string, options ...Option) (*CompanyAccount, error) {
	return send[CompanyAccount](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/companies/{company_id}/account", hotelID, companyID),
	}, options)
}

// GetCompanyCommissionParams are the parameters of Companies.GetCommission.
type GetCompanyCommissionParams struct {
	// The first date
	// Required.
	From string
	// The last date, included; at most 731 days later
	// Required.
	To string
}

func (params *GetCompanyCommissionParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
		set(query, "to", params.To)
	}
	return query
}

// GetCommission: Get the commission of a company.
//
// It is earned on the nights of a period that are over, in rooms that were checked in, whoever pays them. It is
// not posted to the account. 422 for more than 5,000 reservations.
//
// Scope: `invoices:read` or `billing:write` or `books:read` or `exports:read` or `hotel:manage`.
func (group *CompaniesAPI) GetCommission(ctx context.Context, hotelID string, companyID string, params *GetCompanyCommissionParams, options ...Option) (*CompanyCommission, error) {
	return send[CompanyCommission](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/companies/{company_id}/commission", hotelID, companyID),
		query:  params.query(),
	}, options)
}

// GetEntry: Get an entry of an account.
//
// An invoice, a credit note, a payment, a refund, a write-off or a reversal, with its open amount and its
// allocations.
//
// Scope: `invoices:read` or `billing:write` or `books:read` or `exports:read` or `hotel:manage`.
func (group *CompaniesAPI) GetEntry(ctx context.Context, hotelID string, companyID string, entryNumber int64, options ...Option) (*CompanyEntry, error) {
	return send[CompanyEntry](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/companies/{company_id}/entries/{entry_number}", hotelID, companyID, entryNumber),
	}, options)
}

// GetCompanyStatementParams are the parameters of Companies.GetStatement.
type GetCompanyStatementParams struct {
	// The first date
	// Required.
	From string
	// The last date, included; at most 731 days later
	// Required.
	To string
}

func (params *GetCompanyStatementParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
		set(query, "to", params.To)
	}
	return query
}

// GetStatement: Get the statement of a company.
//
// The opening balance, the entries of a period, and the closing balance; 422 for more than 5,000 entries.
//
// Scope: `invoices:read` or `billing:write` or `books:read` or `exports:read` or `hotel:manage`.
func (group *CompaniesAPI) GetStatement(ctx context.Context, hotelID string, companyID string, params *GetCompanyStatementParams, options ...Option) (*CompanyStatement, error) {
	return send[CompanyStatement](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/companies/{company_id}/statement", hotelID, companyID),
		query:  params.query(),
	}, options)
}

// ListCompaniesParams are the parameters of Companies.List.
type ListCompaniesParams struct {
	// Only if changed at or after this instant
	UpdatedSince time.Time
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListCompaniesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "updated_since", params.UpdatedSince)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List the companies.
//
// By name, including those that are not active.
//
// Scope: `invoices:read` or `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or
// `books:read` or `exports:read` or `hotel:manage`.
func (group *CompaniesAPI) List(ctx context.Context, hotelID string, params *ListCompaniesParams, options ...Option) (*CompanyPage, error) {
	return send[CompanyPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/companies", hotelID),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *CompaniesAPI) ListAll(ctx context.Context, hotelID string, params *ListCompaniesParams, options ...Option) *Iterator[Company] {
	var next ListCompaniesParams
	if params != nil {
		next = *params
	}
	return &Iterator[Company]{next: func(cursor string) (*page[Company], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Company]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// RemoveForReservation: Remove the company of a reservation.
//
// The company's charges that are on no invoice move to the booker. Repeating it changes nothing. 409 if the
// company has a valid invoice for the reservation: cancel that first, or set `pays` to `nothing`.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *CompaniesAPI) RemoveForReservation(ctx context.Context, reservationID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/reservations/{reservation_id}/company", reservationID),
	}, options)
}

// RemoveReservationPortal: Remove the portal of a reservation.
//
// Makes a reservation whose portal was entered by mistake one of the front desk again. The guest then owes the
// amount that the portal was to collect. If it has such an amount or a commission, this needs `refunds:write`.
// Repeating it changes nothing.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *CompaniesAPI) RemoveReservationPortal(ctx context.Context, reservationID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/reservations/{reservation_id}/portal", reservationID),
	}, options)
}

// ReversePayment: Reverse a payment or a write-off of a company.
//
// For a payment, a refund or a write-off that was recorded by mistake: no money moves, and the entries that it
// has settled are open again. Returns the reversal. Repeating it changes nothing. People need a recent sign-in,
// except for a write-off.
//
// Scope: `refunds:write` or `hotel:manage`.
func (group *CompaniesAPI) ReversePayment(ctx context.Context, hotelID string, companyID string, entryNumber int64, body *CompanyEntryReverse, options ...Option) (*CompanyEntry, error) {
	return send[CompanyEntry](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/companies/{company_id}/entries/{entry_number}/reverse", hotelID, companyID, entryNumber),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// SetForReservation: Set the company of a reservation.
//
// For a reservation that was confirmed. Its prices stay. Its charges that are on no invoice move to the
// company's account or back, as `pays` states, and so do later ones. Nothing is refunded. A new company brings
// its present commission. 409 if it would replace a company that has a valid invoice for the reservation.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *CompaniesAPI) SetForReservation(ctx context.Context, reservationID string, body *ReservationCompanyCreate, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/reservations/{reservation_id}/company", reservationID),
		body:   optional(body),
	}, options)
}

// SetReservationPortal: Set the portal of a reservation.
//
// Gives a confirmed reservation of the front desk, an import or a calendar feed its portal and number, or
// corrects them. Its rooms and prices stay, and a deposit is no longer asked for. The amounts stand until the
// portal states its own. 422 if another reservation has the number, or once the portal has sent the booking.
// Repeating it changes nothing.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *CompaniesAPI) SetReservationPortal(ctx context.Context, reservationID string, body *ReservationPortalCreate, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/reservations/{reservation_id}/portal", reservationID),
		body:   optional(body),
	}, options)
}

// Update: Change a company.
//
// Its reservations keep their prices, payers and commission, and its invoices their address. A company cannot be
// deleted: set `active` to false.
//
// Scope: `billing:write` or `hotel:manage`.
func (group *CompaniesAPI) Update(ctx context.Context, hotelID string, companyID string, body *CompanyUpdate, options ...Option) (*Company, error) {
	return send[Company](ctx, group.client, call{
		method: http.MethodPatch,
		path:   expand("/v1/hotels/{hotel_id}/companies/{company_id}", hotelID, companyID),
		body:   optional(body),
	}, options)
}

// DestinationsAPI has the operations of this group.
type DestinationsAPI struct{ client *Client }

// ListDestinationsParams are the parameters of Destinations.List.
type ListDestinationsParams struct {
	// A name or the beginning of one. If omitted, large cities are returned.
	Q string
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListDestinationsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "q", params.Q)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List destinations.
//
// Returns the cities, regions and hotels that a text can mean, the most likely one first: the suggestions of a
// search box. Case and accents are ignored. The words of a hotel's name may be in any order, and may be followed
// by its town. The list ends after the best 100 matches.
func (group *DestinationsAPI) List(ctx context.Context, params *ListDestinationsParams, options ...Option) (*DestinationPage, error) {
	return send[DestinationPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/destinations"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *DestinationsAPI) ListAll(ctx context.Context, params *ListDestinationsParams, options ...Option) *Iterator[Destination] {
	var next ListDestinationsParams
	if params != nil {
		next = *params
	}
	return &Iterator[Destination]{next: func(cursor string) (*page[Destination], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Destination]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// DocumentsAPI has the operations of this group.
type DocumentsAPI struct{ client *Client }

// Create: Render a document.
//
// The same template and data give the same file, byte for byte. The built-in templates (`confirmation`,
// `receipt`, …) are rendered by the services whose data they show. A caller with the scope `templates:manage`
// gets a preview of them, which is marked as one on each page; for all others they are refused (403).
//
// Scope: `documents`.
func (group *DocumentsAPI) Create(ctx context.Context, body *DocumentCreate, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/documents"),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// DoorAccessAPI has the operations of this group.
type DoorAccessAPI struct{ client *Client }

// ListDoorAccessParams are the parameters of DoorAccess.List.
type ListDoorAccessParams struct {
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListDoorAccessParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List the stays that have doors.
//
// All stays that are in house, and the expected ones whose room staff has chosen, as their events have them:
// with rooms and times, and without guests and amounts. A [door lock](/docs/guides/door-locks) reads it at its
// start, and after `feed.gap`.
//
// Scope: `stays:read` or `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or
// `exports:read` or `hotel:manage`.
func (group *DoorAccessAPI) List(ctx context.Context, hotelID string, params *ListDoorAccessParams, options ...Option) (*EventStayPage, error) {
	return send[EventStayPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/door-access", hotelID),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *DoorAccessAPI) ListAll(ctx context.Context, hotelID string, params *ListDoorAccessParams, options ...Option) *Iterator[EventStay] {
	var next ListDoorAccessParams
	if params != nil {
		next = *params
	}
	return &Iterator[EventStay]{next: func(cursor string) (*page[EventStay], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[EventStay]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// EnquiriesAPI has the operations of this group.
type EnquiriesAPI struct{ client *Client }

// Create: Send an enquiry.
//
// Asks the hotel for rooms that cannot be booked: because of a limit of unpaid bookings, or because they are
// sold out. It holds no rooms, and the guest gets no mail until staff makes an offer. Only staff can read it
// afterwards. 409 `too-many-enquiries` while the hotel has 10 from the IP address, 20 from the partner, 5 of
// those with this mailbox, or 20 from the network and no address there has two more than this one.
//
// Scope: `reservations:write`.
func (group *EnquiriesAPI) Create(ctx context.Context, hotelID string, body *EnquiryCreate, options ...Option) (*Enquiry, error) {
	return send[Enquiry](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/enquiries", hotelID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Dismiss: Dismiss enquiries.
//
// For staff. Deletes them, and sends their guests no mail.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *EnquiriesAPI) Dismiss(ctx context.Context, hotelID string, body *EnquiryDismiss, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/enquiries/dismiss", hotelID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Get: Get an enquiry.
//
// For staff. 404 once it is answered, dismissed or expired.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *EnquiriesAPI) Get(ctx context.Context, hotelID string, enquiryID string, options ...Option) (*Enquiry, error) {
	return send[Enquiry](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/enquiries/{enquiry_id}", hotelID, enquiryID),
	}, options)
}

// ListEnquiriesParams are the parameters of Enquiries.List.
type ListEnquiriesParams struct {
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListEnquiriesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List the enquiries.
//
// For staff: those that wait for an answer, the oldest first. Answer one with `POST
// /v1/hotels/{hotel_id}/reservations`, its `enquiry_id` and `option_until`. A hotel keeps 200; beyond that, the
// network with the most loses its oldest.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *EnquiriesAPI) List(ctx context.Context, hotelID string, params *ListEnquiriesParams, options ...Option) (*EnquiryPage, error) {
	return send[EnquiryPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/enquiries", hotelID),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *EnquiriesAPI) ListAll(ctx context.Context, hotelID string, params *ListEnquiriesParams, options ...Option) *Iterator[Enquiry] {
	var next ListEnquiriesParams
	if params != nil {
		next = *params
	}
	return &Iterator[Enquiry]{next: func(cursor string) (*page[Enquiry], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Enquiry]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// EventsAPI has the operations of this group.
type EventsAPI struct{ client *Client }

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
// Events about the objects that you may see, oldest first and without gaps, for 30 days: your reservations with
// their folios, invoices and payments, your account, and the objects of your hotels that your scopes read.
// Events of one object are in the order in which they happened. `types` or a `hotel_id` that your token can
// never see get 403 with the missing scope.
//
// To follow the feed, read pages until `next_cursor` is null, then ask again with `after` set to the
// `last_event_id` that you got. Or send `Accept: text/event-stream`: new events are then sent as they happen
// (server-sent events), beginning after `Last-Event-ID` or `after`, or now. The stream ends when the access
// token expires: connect again with a new token and `Last-Event-ID`, and you miss nothing.
//
// Scope: `reservations:read` or `payments:read` or `invoices:read` or `hotel:read` or `rates:read` or
// `rooms:read` or `stays:read` or `profile` or `cluster:manage` or `hotel:write` or `rates:write` or
// `rooms:write` or `desk:write` or `billing:write` or `refunds:write` or `books:read` or `channel:write` or
// `connections:write` or `exports:read` or `hotel:manage`.
func (group *EventsAPI) List(ctx context.Context, params *ListEventsParams, options ...Option) (*EventPage, error) {
	return send[EventPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/events"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *EventsAPI) ListAll(ctx context.Context, params *ListEventsParams, options ...Option) *Iterator[Event] {
	var next ListEventsParams
	if params != nil {
		next = *params
	}
	return &Iterator[Event]{next: func(cursor string) (*page[Event], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Event]{items: result.Items, cursor: result.NextCursor}, nil
	}}
}

// ExportsAPI has the operations of this group.
type ExportsAPI struct{ client *Client }

// GetHotel: Export a hotel.
//
// One line for `auberge import hotels`. Its invoices continue after the last number here. It needs a recent
// sign-in, and is in the security log.
//
// Scope: `exports:read` or `hotel:manage`.
func (group *ExportsAPI) GetHotel(ctx context.Context, hotelID string, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/export/hotel.jsonl", hotelID),
	}, options)
}

// ImportInvoiceRecords: Import the invoices of an export.
//
// For managers, after the reservations. Each must be unchanged, and follow the hotel's last one. Repeating it
// changes nothing. The body can have 16 MiB.
//
// Scope: `imports:write` or `hotel:manage`.
func (group *ExportsAPI) ImportInvoiceRecords(ctx context.Context, hotelID string, body *InvoiceRecords, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/export/invoices", hotelID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// ImportRecords: Import the records of an export.
//
// For managers of the same hotel on another server, after its rooms. The entries of accounts come after the
// invoices. Records keep their ids. No mail is sent and nothing is charged. Repeating it changes nothing. The
// body can have 16 MiB.
//
// A hotel that has postings refuses the records of the kind `books`. Without them, the past of each record is an
// opening entry. Records from a release with another archive version are refused: upgrade the older server
// first.
//
// Scope: `imports:write` or `hotel:manage`.
func (group *ExportsAPI) ImportRecords(ctx context.Context, hotelID string, body *OriginalRecords, options ...Option) (*OriginalRecordsResult, error) {
	return send[OriginalRecordsResult](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/export/records", hotelID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// ExportInvoicesParams are the parameters of Exports.ListInvoices.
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

// ListInvoices: Export invoices.
//
// With their credit notes, the newest first, in the form that an import takes over unchanged. The first page
// needs a recent sign-in, and is in the security log.
//
// Scope: `exports:read` or `hotel:manage`.
func (group *ExportsAPI) ListInvoices(ctx context.Context, hotelID string, params *ExportInvoicesParams, options ...Option) (*InvoiceRecordPage, error) {
	return send[InvoiceRecordPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/export/invoices", hotelID),
		query:  params.query(),
	}, options)
}

// ListInvoicesAll returns what ListInvoices returns, from all pages. Pages are read when they are needed.
func (group *ExportsAPI) ListInvoicesAll(ctx context.Context, hotelID string, params *ExportInvoicesParams, options ...Option) *Iterator[InvoiceRecord] {
	var next ExportInvoicesParams
	if params != nil {
		next = *params
	}
	return &Iterator[InvoiceRecord]{next: func(cursor string) (*page[InvoiceRecord], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListInvoices(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[InvoiceRecord]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ExportRecordsParams are the parameters of Exports.ListRecords.
type ExportRecordsParams struct {
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ExportRecordsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListRecords: Export records.
//
// The books, companies, guests, blocks, reservations with open options, the entries of companies' accounts and
// of the cash book, in this order and in the form that an import takes over. A page can be short and still have
// a next one. The first page needs a recent sign-in, and is in the security log.
//
// Scope: `exports:read` or `hotel:manage`.
func (group *ExportsAPI) ListRecords(ctx context.Context, hotelID string, params *ExportRecordsParams, options ...Option) (*OriginalRecordPage, error) {
	return send[OriginalRecordPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/export/records", hotelID),
		query:  params.query(),
	}, options)
}

// ListRecordsAll returns what ListRecords returns, from all pages. Pages are read when they are needed.
func (group *ExportsAPI) ListRecordsAll(ctx context.Context, hotelID string, params *ExportRecordsParams, options ...Option) *Iterator[OriginalRecord] {
	var next ExportRecordsParams
	if params != nil {
		next = *params
	}
	return &Iterator[OriginalRecord]{next: func(cursor string) (*page[OriginalRecord], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListRecords(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[OriginalRecord]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ExportReservationsParams are the parameters of Exports.ListReservations.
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

// ListReservations: Export reservations.
//
// All that were confirmed, by check-in date, with their guests, charges, payments and notes. The first page
// needs a recent sign-in, and is in the security log.
//
// Scope: `exports:read` or `hotel:manage`.
func (group *ExportsAPI) ListReservations(ctx context.Context, hotelID string, params *ExportReservationsParams, options ...Option) (*ReservationRecordPage, error) {
	return send[ReservationRecordPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/export/reservations", hotelID),
		query:  params.query(),
	}, options)
}

// ListReservationsAll returns what ListReservations returns, from all pages. Pages are read when they are needed.
func (group *ExportsAPI) ListReservationsAll(ctx context.Context, hotelID string, params *ExportReservationsParams, options ...Option) *Iterator[ReservationRecord] {
	var next ExportReservationsParams
	if params != nil {
		next = *params
	}
	return &Iterator[ReservationRecord]{next: func(cursor string) (*page[ReservationRecord], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListReservations(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[ReservationRecord]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ExtrasAPI has the operations of this group.
type ExtrasAPI struct{ client *Client }

// Create: Add an extra.
//
// Its name must be new. A hotel has at most 20.
//
// Scope: `hotel:write` or `hotel:manage`.
func (group *ExtrasAPI) Create(ctx context.Context, hotelID string, body *ExtraCreate, options ...Option) (*Extra, error) {
	return send[Extra](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/extras", hotelID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Delete: Remove an extra.
//
// Reservations that have it keep it.
//
// Scope: `hotel:write` or `hotel:manage`.
func (group *ExtrasAPI) Delete(ctx context.Context, hotelID string, extraID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/hotels/{hotel_id}/extras/{extra_id}", hotelID, extraID),
	}, options)
}

// Get: Get an extra.
//
// The `ETag` is the version of the hotel.
//
// Scope: `hotel:read` or `hotel:write` or `connections:write` or `exports:read` or `hotel:manage`.
func (group *ExtrasAPI) Get(ctx context.Context, hotelID string, extraID string, options ...Option) (*Extra, error) {
	return send[Extra](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/extras/{extra_id}", hotelID, extraID),
	}, options)
}

// ListExtrasParams are the parameters of Extras.List.
type ListExtrasParams struct {
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListExtrasParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List the extras.
//
// In the order in which guests see them.
//
// Scope: `hotel:read` or `hotel:write` or `connections:write` or `exports:read` or `hotel:manage`.
func (group *ExtrasAPI) List(ctx context.Context, hotelID string, params *ListExtrasParams, options ...Option) (*ExtraPage, error) {
	return send[ExtraPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/extras", hotelID),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *ExtrasAPI) ListAll(ctx context.Context, hotelID string, params *ListExtrasParams, options ...Option) *Iterator[Extra] {
	var next ListExtrasParams
	if params != nil {
		next = *params
	}
	return &Iterator[Extra]{next: func(cursor string) (*page[Extra], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Extra]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// UpdateExtraParams are the parameters of Extras.Update.
type UpdateExtraParams struct {
	// If true, nothing changes: the response shows the extra as it would be
	DryRun *bool
}

func (params *UpdateExtraParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "dry_run", params.DryRun)
	}
	return query
}

// Update: Change an extra.
//
// It keeps its id under another name. Reservations keep the price that they have booked.
//
// Scope: `hotel:write` or `hotel:manage`.
func (group *ExtrasAPI) Update(ctx context.Context, hotelID string, extraID string, body *ExtraUpdate, params *UpdateExtraParams, options ...Option) (*Extra, error) {
	return send[Extra](ctx, group.client, call{
		method: http.MethodPatch,
		path:   expand("/v1/hotels/{hotel_id}/extras/{extra_id}", hotelID, extraID),
		query:  params.query(),
		body:   optional(body),
	}, options)
}

// FindingsAPI has the operations of this group.
type FindingsAPI struct{ client *Client }

// Get: Get a finding.
//
// With the stay and the guest. If the booking was lost, they are read from the bank.
//
// Scope: `payments:read` or `cluster:manage` or `billing:write` or `refunds:write` or `books:read` or
// `hotel:manage`.
func (group *FindingsAPI) Get(ctx context.Context, paymentID string, options ...Option) (*Finding, error) {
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
// Scope: `payments:read` or `cluster:manage` or `billing:write` or `refunds:write` or `books:read` or
// `hotel:manage`.
func (group *FindingsAPI) List(ctx context.Context, params *ListFindingsParams, options ...Option) (*FindingPage, error) {
	return send[FindingPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/findings"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *FindingsAPI) ListAll(ctx context.Context, params *ListFindingsParams, options ...Option) *Iterator[Finding] {
	var next ListFindingsParams
	if params != nil {
		next = *params
	}
	return &Iterator[Finding]{next: func(cursor string) (*page[Finding], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Finding]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// MailGuest: Email the guest of a finding.
//
// Tells a guest that their booking or payment was lost, in their language. Repeating it sends no second email.
//
// Scope: `billing:write` or `cluster:manage` or `hotel:manage`.
func (group *FindingsAPI) MailGuest(ctx context.Context, paymentID string, options ...Option) (*Finding, error) {
	return send[Finding](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/findings/{payment_id}/mail", paymentID),
		keyed:  true,
	}, options)
}

// Resolve: Resolve a finding.
//
// Records how staff resolved a finding that `needs_staff`. No money moves: to refund a lost booking, create a
// refund of its payment instead, which ends the finding. The rooms that were held for it go on sale. Repeating
// it changes nothing.
//
// Scope: `billing:write` or `cluster:manage` or `hotel:manage`.
func (group *FindingsAPI) Resolve(ctx context.Context, paymentID string, body *FindingResolve, options ...Option) (*Finding, error) {
	return send[Finding](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/findings/{payment_id}/resolve", paymentID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// FoliosAPI has the operations of this group.
type FoliosAPI struct{ client *Client }

// AgreePriceParams are the parameters of Folios.AgreePrice.
type AgreePriceParams struct {
	// If true, nothing changes: the response shows the difference
	DryRun *bool
}

func (params *AgreePriceParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "dry_run", params.DryRun)
	}
	return query
}

// AgreePrice: Agree a price.
//
// Gives a reservation, or one of its rooms, another price. Nights that are over keep theirs. `change` in the
// response shows the difference. With `dry_run` nothing else happens. A lower price is refunded if it was paid,
// and a higher one is due at the hotel. 422 if it is the present price.
//
// Scope: `desk:write` with `refunds:write` or `hotel:manage`.
func (group *FoliosAPI) AgreePrice(ctx context.Context, reservationID string, body *PriceAgreement, params *AgreePriceParams, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/agree-price", reservationID),
		query:  params.query(),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// CorrectExternalAmount: Correct an amount of a portal or a former system.
//
// Posts the difference. A portal collects at most the price of its rooms and their fees, and only credit can be
// paid back. A `fee` or a `collected` amount closes the task `portal_amount`, and stands until the portal states
// another. No card is charged or refunded. A reservation without such an amount gets 409. For the money of a
// former system, people need a recent sign-in. Repeating it changes nothing. `If-Match` and `ETag` have the
// version of the reservation.
//
// Scope: `refunds:write` or `hotel:manage`.
func (group *FoliosAPI) CorrectExternalAmount(ctx context.Context, reservationID string, body *ExternalAmountCorrect, options ...Option) (*Folio, error) {
	return send[Folio](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/correct-external-amount", reservationID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// CreateDiscount: Give a discount.
//
// It lowers its lines and their taxes in proportion, follows them to another payer, and lapses with them. If
// they were paid, the balance becomes negative until staff refunds it. `If-Match` and `ETag` have the version of
// the reservation.
//
// Scope: `refunds:write` or `hotel:manage`.
func (group *FoliosAPI) CreateDiscount(ctx context.Context, reservationID string, body *FolioDiscountCreate, options ...Option) (*FolioLine, error) {
	return send[FolioLine](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/folio/discounts", reservationID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// CreateExtra: Post an extra or an article to a folio.
//
// As `createFolioLine`, with the name, the price and the tax from the hotel's price list.
//
// Scope: `folio:write` or `desk:write` or `refunds:write` or `hotel:manage`.
func (group *FoliosAPI) CreateExtra(ctx context.Context, reservationID string, body *FolioExtraCreate, options ...Option) (*FolioLine, error) {
	return send[FolioLine](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/folio/extras", reservationID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// CreateLine: Post a charge to a folio.
//
// It becomes an `incidental`: it is due at the hotel, and is no part of the reservation's `total`. With
// `folio:write` alone, only guests who are checked in can be charged. With `desk:write`, so can one that is
// `confirmed` or `checked_out`. Any other gets 409 `wrong-status`. A `reference` that you have used with other
// content gets 409 `line-reference-taken`. `If-Match` and `ETag` have the version of the reservation.
//
// Scope: `folio:write` or `desk:write` or `refunds:write` or `hotel:manage`.
func (group *FoliosAPI) CreateLine(ctx context.Context, reservationID string, body *FolioLineCreate, options ...Option) (*FolioLine, error) {
	return send[FolioLine](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/folio/lines", reservationID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// CreateTaxWaiver: Waive tourist tax.
//
// It covers the nights that the stay has now: post it again after an extension. Each payer of the taxes gets a
// `discount` line, and the response is the first. `If-Match` and `ETag` have the version of the reservation.
//
// Scope: `refunds:write` or `hotel:manage`.
func (group *FoliosAPI) CreateTaxWaiver(ctx context.Context, reservationID string, body *FolioTaxWaiverCreate, options ...Option) (*FolioLine, error) {
	return send[FolioLine](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/folio/tax-waivers", reservationID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// CreateWriteOff: Write off a balance.
//
// Posts a `write_off` line, also after a cancellation or an erasure. Revenue, taxes and invoices stay as they
// are. A payment that comes after all reverses it first, and `reverseFolioLine` takes it back. A company's debts
// are written off on its account. People need a recent sign-in. `If-Match` and `ETag` have the version of the
// reservation.
//
// Scope: `refunds:write` or `hotel:manage`.
func (group *FoliosAPI) CreateWriteOff(ctx context.Context, reservationID string, body *WriteOffCreate, options ...Option) (*FolioLine, error) {
	return send[FolioLine](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/write-offs", reservationID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// ExplainRefund: Explain a refund.
//
// A refund in the bank's dashboard that exceeds the payer's credit raises the balance, and is never collected
// automatically. This makes it a discount, or confirms that it is due again. Repeating it changes nothing.
//
// Scope: `refunds:write` or `hotel:manage`.
func (group *FoliosAPI) ExplainRefund(ctx context.Context, reservationID string, body *RefundExplain, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/explain-refund", reservationID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Get: Get the folio of a reservation.
//
// Its charges, payments and refunds. The folio is empty until the reservation is confirmed. The bearer of the
// secret link in a guest's mail needs no token: the link's `key` is enough. Only staff gets the lines whose
// payer is the guest of a room.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *FoliosAPI) Get(ctx context.Context, reservationID string, options ...Option) (*Folio, error) {
	return send[Folio](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reservations/{reservation_id}/folio", reservationID),
	}, options)
}

// GetBillParams are the parameters of Folios.GetBill.
type GetBillParams struct {
	// `booker`, which is the default. For staff also the id of a stay, for its guest, or the id of a company
	Payer string
}

func (params *GetBillParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "payer", params.Payer)
	}
	return query
}

// GetBill: Get the bill as PDF.
//
// One payer's charges with gross prices, the payments and the balance so far, in the guest's language. It is
// marked as no tax document, takes no invoice number, and is also available while invoices are turned off. A
// hold has none.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *FoliosAPI) GetBill(ctx context.Context, reservationID string, params *GetBillParams, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reservations/{reservation_id}/bill.pdf", reservationID),
		query:  params.query(),
	}, options)
}

// GetLine: Get a line of a folio.
//
// Without `reservations:read`, only your own lines are found.
//
// Scope: `folio:write` or `desk:write` or `refunds:write` or `hotel:manage`.
func (group *FoliosAPI) GetLine(ctx context.Context, reservationID string, lineNumber int32, options ...Option) (*FolioLine, error) {
	return send[FolioLine](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reservations/{reservation_id}/folio/lines/{line_number}", reservationID, lineNumber),
	}, options)
}

// ListFolioLinesParams are the parameters of Folios.ListLines.
type ListFolioLinesParams struct {
	// Only with this `date` or a later one
	From string
	// Only with this `date` or an earlier one
	To string
	// Only if posted at or after this instant, or if its invoice has changed since
	UpdatedSince time.Time
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListFolioLinesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
		set(query, "to", params.To)
		set(query, "updated_since", params.UpdatedSince)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListLines: List the folio lines of a hotel.
//
// Charges, payments and refunds of all reservations, by `date`; with `updated_since`, in the order in which
// their reservations last changed. `reservation_id` and `line_number` identify a line. Only its `invoice_id`
// ever changes.
//
// Scope: `invoices:read` or `billing:write` or `books:read` or `exports:read` or `hotel:manage`.
func (group *FoliosAPI) ListLines(ctx context.Context, hotelID string, params *ListFolioLinesParams, options ...Option) (*FolioLinePage, error) {
	return send[FolioLinePage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/folio-lines", hotelID),
		query:  params.query(),
	}, options)
}

// ListLinesAll returns what ListLines returns, from all pages. Pages are read when they are needed.
func (group *FoliosAPI) ListLinesAll(ctx context.Context, hotelID string, params *ListFolioLinesParams, options ...Option) *Iterator[FolioLine] {
	var next ListFolioLinesParams
	if params != nil {
		next = *params
	}
	return &Iterator[FolioLine]{next: func(cursor string) (*page[FolioLine], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListLines(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[FolioLine]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// MoveLines: Move charges to another payer.
//
// Each gets a reversal and a copy with `moved_from_line_number`. Payments, and charges on a valid invoice,
// cannot move. Discounts go with their charges. A payer who has paid for the charges is then owed that money: it
// is refunded only when staff refunds the payment. 409 `not-payable` while a payment is open. Repeating it
// changes nothing. `If-Match` and `ETag` have the version of the reservation.
//
// Scope: `billing:write` or `hotel:manage`.
func (group *FoliosAPI) MoveLines(ctx context.Context, reservationID string, body *FolioLinesMove, options ...Option) (*Folio, error) {
	return send[Folio](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/folio/move-lines", reservationID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// ReverseLine: Reverse a line of a folio.
//
// Appends the opposite of an incidental, a discount, a waiver or a write-off, and returns the new line; other
// lines get 409 `not-reversible`. Without `desk:write`, only your own lines can be reversed, and a write-off
// needs `refunds:write`. Repeating it changes nothing. `If-Match` and `ETag` have the version of the
// reservation.
//
// Scope: `folio:write` or `desk:write` or `refunds:write` or `hotel:manage`.
func (group *FoliosAPI) ReverseLine(ctx context.Context, reservationID string, lineNumber int32, body *CorrectionReason, options ...Option) (*FolioLine, error) {
	return send[FolioLine](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/folio/lines/{line_number}/reverse", reservationID, lineNumber),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// SetRouting: Set the payers of new charges.
//
// For example, the booker pays the rooms, and each guest their own minibar. With `move_lines`, the charges so
// far are moved as by `moveFolioLines`. `If-Match` and `ETag` have the version of the reservation.
//
// Scope: `billing:write` or `hotel:manage`.
func (group *FoliosAPI) SetRouting(ctx context.Context, reservationID string, body *FolioRoutingCreate, options ...Option) (*Folio, error) {
	return send[Folio](ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/reservations/{reservation_id}/folio/routing", reservationID),
		body:   optional(body),
	}, options)
}

// SplitLine: Split a charge.
//
// An incidental or a fee is reversed, and two lines with `split_from_line_number` share its amount, its taxes
// and its discounts. A night or an extra stays whole and needs another `payer`: two lines of the kind `share`
// pass `amount` to that payer, up to what its discounts have left. They follow the charge and lapse with it, and
// reversing either takes both back. Other lines, and those on a valid invoice, get 409 `not-splittable`. Nothing
// is refunded, as with `moveFolioLines`. `If-Match` and `ETag` have the version of the reservation.
//
// Scope: `billing:write` or `hotel:manage`.
func (group *FoliosAPI) SplitLine(ctx context.Context, reservationID string, lineNumber int32, body *FolioLineSplit, options ...Option) (*Folio, error) {
	return send[Folio](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/folio/lines/{line_number}/split", reservationID, lineNumber),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// WaiveFees: Waive unpaid fees.
//
// The folio gets a negative fee for the part of cancellation and no-show fees that is not paid. Repeating it
// changes nothing.
//
// Scope: `refunds:write` or `hotel:manage`.
func (group *FoliosAPI) WaiveFees(ctx context.Context, reservationID string, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/waive-fees", reservationID),
		keyed:  true,
	}, options)
}

// FrontDeskAPI has the operations of this group.
type FrontDeskAPI struct{ client *Client }

// CheckIn: Check a guest in.
//
// Checks in all rooms whose time has come: from the beginning of their check-in date to 11:00 on their check-out
// date, the hotel's local time; otherwise 409 `wrong-day` with `from` and `until`. `warnings` says if a room is
// dirty, still occupied or missing.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *FrontDeskAPI) CheckIn(ctx context.Context, reservationID string, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/check-in", reservationID),
		keyed:  true,
	}, options)
}

// CheckOutParams are the parameters of FrontDesk.CheckOut.
type CheckOutParams struct {
	// If true, nothing changes: the response shows the reservation as it would be
	DryRun *bool
}

func (params *CheckOutParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "dry_run", params.DryRun)
	}
	return query
}

// CheckOut: Check a guest out.
//
// Checks out all rooms that are in house. Before the last night it is an early departure: the nights from
// `departed_on` on are released and taken off the folio, with their tourist taxes. They incur the fee of the
// cancellation policy, unless the body sets another. The rest is refunded at the end of the hotel's day. After
// the stay, a confirmed reservation can be checked out too: its check-in was not recorded. `warnings` has the
// code `open_balance` if an amount is still due. A guest who is still checked in after the day of departure gets
// 409 `overstayed`: extend the stay first, or send `keep_price`.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *FrontDeskAPI) CheckOut(ctx context.Context, reservationID string, body *ReservationCheckOut, params *CheckOutParams, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/check-out", reservationID),
		query:  params.query(),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// GetEmergencyList: Get the emergency list as PDF.
//
// For working while the server is down: the guests in house, the next departures and the arrivals of the next
// three days, with their rooms, phone numbers and balances, and the state of each room. Set the hotel's
// `emergency_list_time` to have it mailed daily. With the numbers of many guests, it needs a recent sign-in.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *FrontDeskAPI) GetEmergencyList(ctx context.Context, hotelID string, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/emergency-list.pdf", hotelID),
	}, options)
}

// GetNightAudit: Get the night audit.
//
// A business day ends by itself, at the hotel's `day_end_time`. This lists the decisions that are left: guests
// who have neither arrived nor left, stays without a room, unpaid amounts, missing invoices and overbooked
// nights.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *FrontDeskAPI) GetNightAudit(ctx context.Context, hotelID string, options ...Option) (*NightAudit, error) {
	return send[NightAudit](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/night-audit", hotelID),
	}, options)
}

// GetRegisterCsvParams are the parameters of FrontDesk.GetRegisterCsv.
type GetRegisterCsvParams struct {
	// The first date of arrival
	// Required.
	From string
	// The last date of arrival, included
	// Required.
	To string
}

func (params *GetRegisterCsvParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
		set(query, "to", params.To)
	}
	return query
}

// GetRegisterCsv: Get the guest register as CSV.
//
// One file with the entries of `listRegister`, and a row for each person.
//
// Scope: `desk:write` or `exports:read` or `hotel:manage`.
func (group *FrontDeskAPI) GetRegisterCsv(ctx context.Context, hotelID string, params *GetRegisterCsvParams, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/register.csv", hotelID),
		query:  params.query(),
	}, options)
}

// GetTapeChartParams are the parameters of FrontDesk.GetTapeChart.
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
// The confirmed stays of at most 62 nights, in their rooms, and those of open options.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *FrontDeskAPI) GetTapeChart(ctx context.Context, hotelID string, params *GetTapeChartParams, options ...Option) (*TapeChart, error) {
	return send[TapeChart](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/tape-chart", hotelID),
		query:  params.query(),
	}, options)
}

// ListArrivalsParams are the parameters of FrontDesk.ListArrivals.
type ListArrivalsParams struct {
	// The hotel's local date
	// Required.
	Date string
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListArrivalsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "date", params.Date)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListArrivals: List the arrivals of a date.
//
// The stays with this check-in date, one for each room. Those whose guests have arrived, or have left again, are
// included.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *FrontDeskAPI) ListArrivals(ctx context.Context, hotelID string, params *ListArrivalsParams, options ...Option) (*HotelStayPage, error) {
	return send[HotelStayPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/arrivals", hotelID),
		query:  params.query(),
	}, options)
}

// ListArrivalsAll returns what ListArrivals returns, from all pages. Pages are read when they are needed.
func (group *FrontDeskAPI) ListArrivalsAll(ctx context.Context, hotelID string, params *ListArrivalsParams, options ...Option) *Iterator[HotelStay] {
	var next ListArrivalsParams
	if params != nil {
		next = *params
	}
	return &Iterator[HotelStay]{next: func(cursor string) (*page[HotelStay], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListArrivals(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[HotelStay]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ListDeparturesParams are the parameters of FrontDesk.ListDepartures.
type ListDeparturesParams struct {
	// The hotel's local date
	// Required.
	Date string
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListDeparturesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "date", params.Date)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListDepartures: List the departures of a date.
//
// The stays with this date of departure, one for each room. Early departures are included.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *FrontDeskAPI) ListDepartures(ctx context.Context, hotelID string, params *ListDeparturesParams, options ...Option) (*HotelStayPage, error) {
	return send[HotelStayPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/departures", hotelID),
		query:  params.query(),
	}, options)
}

// ListDeparturesAll returns what ListDepartures returns, from all pages. Pages are read when they are needed.
func (group *FrontDeskAPI) ListDeparturesAll(ctx context.Context, hotelID string, params *ListDeparturesParams, options ...Option) *Iterator[HotelStay] {
	var next ListDeparturesParams
	if params != nil {
		next = *params
	}
	return &Iterator[HotelStay]{next: func(cursor string) (*page[HotelStay], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListDepartures(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[HotelStay]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ListDepositsParams are the parameters of FrontDesk.ListDeposits.
type ListDepositsParams struct {
	// Only those that were due before the hotel's business date
	Overdue *bool
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListDepositsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "overdue", params.Overdue)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListDeposits: List unpaid deposits.
//
// Confirmed reservations with a `payment.deposit`, by its due date. Record a transfer with `POST /v1/payments`,
// its `amount` and the payment method `bank_transfer`. An overdue deposit cancels nothing.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *FrontDeskAPI) ListDeposits(ctx context.Context, hotelID string, params *ListDepositsParams, options ...Option) (*ReservationPage, error) {
	return send[ReservationPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/deposits", hotelID),
		query:  params.query(),
	}, options)
}

// ListDepositsAll returns what ListDeposits returns, from all pages. Pages are read when they are needed.
func (group *FrontDeskAPI) ListDepositsAll(ctx context.Context, hotelID string, params *ListDepositsParams, options ...Option) *Iterator[Reservation] {
	var next ListDepositsParams
	if params != nil {
		next = *params
	}
	return &Iterator[Reservation]{next: func(cursor string) (*page[Reservation], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListDeposits(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Reservation]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ListInHouseParams are the parameters of FrontDesk.ListInHouse.
type ListInHouseParams struct {
	// The hotel's local date
	// Required.
	Date string
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListInHouseParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "date", params.Date)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListInHouse: List the in-house guests of a date.
//
// For today, the stays that are checked in now: with those who leave today or stay past their departure, and
// without those who have not arrived. For another date, the stays that include its night.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *FrontDeskAPI) ListInHouse(ctx context.Context, hotelID string, params *ListInHouseParams, options ...Option) (*HotelStayPage, error) {
	return send[HotelStayPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/in-house", hotelID),
		query:  params.query(),
	}, options)
}

// ListInHouseAll returns what ListInHouse returns, from all pages. Pages are read when they are needed.
func (group *FrontDeskAPI) ListInHouseAll(ctx context.Context, hotelID string, params *ListInHouseParams, options ...Option) *Iterator[HotelStay] {
	var next ListInHouseParams
	if params != nil {
		next = *params
	}
	return &Iterator[HotelStay]{next: func(cursor string) (*page[HotelStay], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListInHouse(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[HotelStay]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ListOptionsParams are the parameters of FrontDesk.ListOptions.
type ListOptionsParams struct {
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListOptionsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListOptions: List open options.
//
// The holds that staff has made with `option_until`, by that date. Confirm one to accept it for the guest, and
// cancel it to release its rooms.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *FrontDeskAPI) ListOptions(ctx context.Context, hotelID string, params *ListOptionsParams, options ...Option) (*ReservationPage, error) {
	return send[ReservationPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/options", hotelID),
		query:  params.query(),
	}, options)
}

// ListOptionsAll returns what ListOptions returns, from all pages. Pages are read when they are needed.
func (group *FrontDeskAPI) ListOptionsAll(ctx context.Context, hotelID string, params *ListOptionsParams, options ...Option) *Iterator[Reservation] {
	var next ListOptionsParams
	if params != nil {
		next = *params
	}
	return &Iterator[Reservation]{next: func(cursor string) (*page[Reservation], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListOptions(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Reservation]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ListOverdueArrivalsParams are the parameters of FrontDesk.ListOverdueArrivals.
type ListOverdueArrivalsParams struct {
	// The hotel's local date
	// Required.
	Date string
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListOverdueArrivalsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "date", params.Date)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListOverdueArrivals: List overdue arrivals.
//
// For the night audit: the stays with a check-in in the 60 days before the date that are still expected. They
// stay so until staff checks them in or, after their last night, out, marks them as no-shows, or cancels them.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *FrontDeskAPI) ListOverdueArrivals(ctx context.Context, hotelID string, params *ListOverdueArrivalsParams, options ...Option) (*HotelStayPage, error) {
	return send[HotelStayPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/overdue-arrivals", hotelID),
		query:  params.query(),
	}, options)
}

// ListOverdueArrivalsAll returns what ListOverdueArrivals returns, from all pages. Pages are read when they are needed.
func (group *FrontDeskAPI) ListOverdueArrivalsAll(ctx context.Context, hotelID string, params *ListOverdueArrivalsParams, options ...Option) *Iterator[HotelStay] {
	var next ListOverdueArrivalsParams
	if params != nil {
		next = *params
	}
	return &Iterator[HotelStay]{next: func(cursor string) (*page[HotelStay], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListOverdueArrivals(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[HotelStay]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ListPaymentRequestsParams are the parameters of FrontDesk.ListPaymentRequests.
type ListPaymentRequestsParams struct {
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListPaymentRequestsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListPaymentRequests: List unpaid payment links.
//
// Reservations with a `payment.open_request`, by check-in date: a charge has failed or needs the guest, or staff
// has sent a link.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *FrontDeskAPI) ListPaymentRequests(ctx context.Context, hotelID string, params *ListPaymentRequestsParams, options ...Option) (*ReservationPage, error) {
	return send[ReservationPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/payment-requests", hotelID),
		query:  params.query(),
	}, options)
}

// ListPaymentRequestsAll returns what ListPaymentRequests returns, from all pages. Pages are read when they are needed.
func (group *FrontDeskAPI) ListPaymentRequestsAll(ctx context.Context, hotelID string, params *ListPaymentRequestsParams, options ...Option) *Iterator[Reservation] {
	var next ListPaymentRequestsParams
	if params != nil {
		next = *params
	}
	return &Iterator[Reservation]{next: func(cursor string) (*page[Reservation], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListPaymentRequests(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Reservation]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ListRegisterParams are the parameters of FrontDesk.ListRegister.
type ListRegisterParams struct {
	// The first date of arrival
	// Required.
	From string
	// The last date of arrival, included
	// Required.
	To string
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListRegisterParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
		set(query, "to", params.To)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListRegister: List the guest register.
//
// The registered stays that begin in a period of at most two years, by their date of arrival. Stays that were
// cancelled or did not come have no entry. Numbers of documents, and the addresses of many people, need a recent
// sign-in and are in the security log.
//
// Scope: `desk:write` or `exports:read` or `hotel:manage`.
func (group *FrontDeskAPI) ListRegister(ctx context.Context, hotelID string, params *ListRegisterParams, options ...Option) (*RegisterEntryPage, error) {
	return send[RegisterEntryPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/register", hotelID),
		query:  params.query(),
	}, options)
}

// ListRegisterAll returns what ListRegister returns, from all pages. Pages are read when they are needed.
func (group *FrontDeskAPI) ListRegisterAll(ctx context.Context, hotelID string, params *ListRegisterParams, options ...Option) *Iterator[RegisterEntry] {
	var next ListRegisterParams
	if params != nil {
		next = *params
	}
	return &Iterator[RegisterEntry]{next: func(cursor string) (*page[RegisterEntry], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListRegister(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[RegisterEntry]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// NoShow: Mark a reservation as a no-show.
//
// For all rooms that are still expected, from the time of their check-in date at which check-in begins. Incurs
// the cancellation fee at that time, and releases the rooms. The rest is refunded at the end of the day, because
// until then the no-show can be undone.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *FrontDeskAPI) NoShow(ctx context.Context, reservationID string, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/no-show", reservationID),
		keyed:  true,
	}, options)
}

// SendKeys: Send a guest the keys.
//
// Mails the hotel's text on keys and door codes (`mail_texts`) now, or once more. Otherwise it is mailed from
// two days before arrival, once the stay is paid or guaranteed. Until then the night audit has the task
// `keys_withheld` on the day of arrival. 422 if the hotel has no such text, or the guest has no address.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *FrontDeskAPI) SendKeys(ctx context.Context, reservationID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/send-keys", reservationID),
		keyed:  true,
	}, options)
}

// UndoCheckIn: Undo a check-in.
//
// Allowed until the hotel's day ends (`day_end_time`). The reservation is confirmed again. Repeating it changes
// nothing.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *FrontDeskAPI) UndoCheckIn(ctx context.Context, reservationID string, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/reservations/{reservation_id}/check-in", reservationID),
	}, options)
}

// UndoCheckOut: Undo a check-out.
//
// Allowed until the hotel's day ends (`day_end_time`). The guest is checked in again, or expected if there was
// no check-in. Nights that an early departure released are taken again if they are free; otherwise 409
// `sold-out` with the `night`, and nothing changes.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *FrontDeskAPI) UndoCheckOut(ctx context.Context, reservationID string, options ...Option) (*Reservation, error) {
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
// Scope: `desk:write` or `hotel:manage`.
func (group *FrontDeskAPI) UndoNoShow(ctx context.Context, reservationID string, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/reservations/{reservation_id}/no-show", reservationID),
	}, options)
}

// GroupsAPI has the operations of this group.
type GroupsAPI struct{ client *Client }

// Get: Get a group.
//
// Its leader, its replicas, and any problems.
//
// Scope: `cluster:read` or `cluster:manage`.
func (group *GroupsAPI) Get(ctx context.Context, service string, shard int32, options ...Option) (*ClusterGroup, error) {
	return send[ClusterGroup](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/cluster/groups/{service}/{shard}", service, shard),
	}, options)
}

// ListGroupsParams are the parameters of Groups.List.
type ListGroupsParams struct {
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListGroupsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List groups.
//
// All groups with their replicas, sorted by name.
//
// Scope: `cluster:read` or `cluster:manage`.
func (group *GroupsAPI) List(ctx context.Context, params *ListGroupsParams, options ...Option) (*ClusterGroupPage, error) {
	return send[ClusterGroupPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/cluster/groups"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *GroupsAPI) ListAll(ctx context.Context, params *ListGroupsParams, options ...Option) *Iterator[ClusterGroup] {
	var next ListGroupsParams
	if params != nil {
		next = *params
	}
	return &Iterator[ClusterGroup]{next: func(cursor string) (*page[ClusterGroup], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[ClusterGroup]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// Recover: Recover a group from one replica.
//
// For a group whose majority is lost permanently: the replica on this node becomes the only voter, and the group
// grows from there. Entries that this replica does not have are lost. Refused while a majority can be reached,
// and, unless it is forced, while another replica that can be reached has more entries.
//
// Scope: `cluster:manage`.
func (group *GroupsAPI) Recover(ctx context.Context, service string, shard int32, body *GroupRecover, options ...Option) (*ClusterGroup, error) {
	return send[ClusterGroup](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/cluster/groups/{service}/{shard}/recover", service, shard),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// ReleaseParked: Release a parked row.
//
// Retries a parked row of a group's outbox, or drops it permanently.
//
// Scope: `cluster:manage`.
func (group *GroupsAPI) ReleaseParked(ctx context.Context, service string, shard int32, row int64, body *ParkedRowRelease, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/cluster/groups/{service}/{shard}/parked/{row}", service, shard, row),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// SkipEntry: Skip a log entry.
//
// For a group that has stopped because an entry causes a panic: all replicas skip the failing turn, and go on. A
// skipped command has no effect, a skipped timer does not fire, and a skipped message or result of an effect is
// parked. 404 unless a replica has stopped at this entry; 409 if another replica has applied it.
//
// Scope: `cluster:manage`.
func (group *GroupsAPI) SkipEntry(ctx context.Context, service string, shard int32, index int64, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/cluster/groups/{service}/{shard}/entries/{index}/skip", service, shard, index),
		keyed:  true,
	}, options)
}

// Unpin: Unpin a group.
//
// Automatic balancing does not undo an operator's move until its group is unpinned.
//
// Scope: `cluster:manage`.
func (group *GroupsAPI) Unpin(ctx context.Context, service string, shard int32, options ...Option) (*ClusterBalancing, error) {
	return send[ClusterBalancing](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/cluster/groups/{service}/{shard}/unpin", service, shard),
		keyed:  true,
	}, options)
}

// GuestTokensAPI has the operations of this group.
type GuestTokensAPI struct{ client *Client }

// Create: Create a guest's token.
//
// It needs no credentials, and stores nothing. For an hour, the token books at this hotel with the limits of a
// visitor of the website, and pays, reads, changes and cancels the bookings that it has made. 403 for a page
// whose origin is not in the hotel's `website_origins`.
//
// The reply is a secret, so `Idempotency-Key` is refused.
func (group *GuestTokensAPI) Create(ctx context.Context, body *GuestTokenCreate, options ...Option) (*GuestToken, error) {
	return send[GuestToken](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/guest-tokens"),
		body:   optional(body),
	}, options)
}

// GuestsAPI has the operations of this group.
type GuestsAPI struct{ client *Client }

// Create: Add a guest.
//
// For a guest who has no reservation yet. A reservation gets its record by itself when it is confirmed.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *GuestsAPI) Create(ctx context.Context, hotelID string, body *GuestRecordCreate, options ...Option) (*GuestRecord, error) {
	return send[GuestRecord](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/guests", hotelID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// CreateNote: Add a note about a guest.
//
// Staff sees it with each of the guest's reservations. A guest has at most 100 notes.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *GuestsAPI) CreateNote(ctx context.Context, hotelID string, guestID string, body *NoteCreate, options ...Option) (*GuestNote, error) {
	return send[GuestNote](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/guests/{guest_id}/notes", hotelID, guestID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// DeleteNote: Remove a note about a guest.
//
// Repeating it changes nothing.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *GuestsAPI) DeleteNote(ctx context.Context, hotelID string, guestID string, noteID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/hotels/{hotel_id}/guests/{guest_id}/notes/{note_id}", hotelID, guestID, noteID),
	}, options)
}

// Get: Get a guest.
//
// The id of a record that was merged into another one returns that one, with its own `id`.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *GuestsAPI) Get(ctx context.Context, hotelID string, guestID string, options ...Option) (*GuestRecord, error) {
	return send[GuestRecord](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/guests/{guest_id}", hotelID, guestID),
	}, options)
}

// GetNote: Get a note about a guest.
//
// 404 once it is removed.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *GuestsAPI) GetNote(ctx context.Context, hotelID string, guestID string, noteID string, options ...Option) (*GuestNote, error) {
	return send[GuestNote](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/guests/{guest_id}/notes/{note_id}", hotelID, guestID, noteID),
	}, options)
}

// ListGuestsParams are the parameters of Guests.List.
type ListGuestsParams struct {
	// The beginnings of words of the name or the postal address (`muller` and `mueller` find Müller), the phone
	// number in national or international form, the email address, a booking number, or the room of a guest in house
	Q string
	// Finds people in the guest register by the name in `q` instead, companions included. Their ids are not those of
	// records: only `exportPersonalData` and `erasePersonalData` take them
	InRegister *bool
	// Only if changed or deleted at or after this instant, in the order of the changes. Not with `q` or
	// `in_register`
	UpdatedSince time.Time
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListGuestsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "q", params.Q)
		set(query, "in_register", params.InRegister)
		set(query, "updated_since", params.UpdatedSince)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List or find guests.
//
// Without `q`, all guests by name. A page of a search can be short and still have a next page.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *GuestsAPI) List(ctx context.Context, hotelID string, params *ListGuestsParams, options ...Option) (*GuestItemPage, error) {
	return send[GuestItemPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/guests", hotelID),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *GuestsAPI) ListAll(ctx context.Context, hotelID string, params *ListGuestsParams, options ...Option) *Iterator[GuestItem] {
	var next ListGuestsParams
	if params != nil {
		next = *params
	}
	return &Iterator[GuestItem]{next: func(cursor string) (*page[GuestItem], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[GuestItem]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ListGuestNotesParams are the parameters of Guests.ListNotes.
type ListGuestNotesParams struct {
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListGuestNotesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListNotes: List the notes about a guest.
//
// The oldest first.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *GuestsAPI) ListNotes(ctx context.Context, hotelID string, guestID string, params *ListGuestNotesParams, options ...Option) (*GuestNotePage, error) {
	return send[GuestNotePage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/guests/{guest_id}/notes", hotelID, guestID),
		query:  params.query(),
	}, options)
}

// ListNotesAll returns what ListNotes returns, from all pages. Pages are read when they are needed.
func (group *GuestsAPI) ListNotesAll(ctx context.Context, hotelID string, guestID string, params *ListGuestNotesParams, options ...Option) *Iterator[GuestNote] {
	var next ListGuestNotesParams
	if params != nil {
		next = *params
	}
	return &Iterator[GuestNote]{next: func(cursor string) (*page[GuestNote], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListNotes(ctx, hotelID, guestID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[GuestNote]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ListGuestReservationsParams are the parameters of Guests.ListReservations.
type ListGuestReservationsParams struct {
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListGuestReservationsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListReservations: List the reservations of a guest.
//
// Those that the guest has made or has a room in, the latest check-out first.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *GuestsAPI) ListReservations(ctx context.Context, hotelID string, guestID string, params *ListGuestReservationsParams, options ...Option) (*ReservationPage, error) {
	return send[ReservationPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/guests/{guest_id}/reservations", hotelID, guestID),
		query:  params.query(),
	}, options)
}

// ListReservationsAll returns what ListReservations returns, from all pages. Pages are read when they are needed.
func (group *GuestsAPI) ListReservationsAll(ctx context.Context, hotelID string, guestID string, params *ListGuestReservationsParams, options ...Option) *Iterator[Reservation] {
	var next ListGuestReservationsParams
	if params != nil {
		next = *params
	}
	return &Iterator[Reservation]{next: func(cursor string) (*page[Reservation], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListReservations(ctx, hotelID, guestID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Reservation]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// Merge: Merge a duplicate into a guest.
//
// The reservations and notes of the duplicate move to the guest, whose details keep their values and get those
// that they lack. The id of the duplicate then stands for the guest. It cannot be undone, and repeating it
// changes nothing. 422 if the duplicate has more than 200 reservations: merge the other way round.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *GuestsAPI) Merge(ctx context.Context, hotelID string, guestID string, body *GuestMerge, options ...Option) (*GuestRecord, error) {
	return send[GuestRecord](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/guests/{guest_id}/merge", hotelID, guestID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Update: Change a guest.
//
// The guest's reservations keep their own contact details, to which their mails are sent.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *GuestsAPI) Update(ctx context.Context, hotelID string, guestID string, body *GuestRecordUpdate, options ...Option) (*GuestRecord, error) {
	return send[GuestRecord](ctx, group.client, call{
		method: http.MethodPatch,
		path:   expand("/v1/hotels/{hotel_id}/guests/{guest_id}", hotelID, guestID),
		body:   optional(body),
	}, options)
}

// HotelsAPI has the operations of this group.
type HotelsAPI struct{ client *Client }

// CloseLostPeriod: Close the lost period.
//
// Confirms that the changes of the night audit's `lost_period` have been entered. The business days that are
// over then close for good, and the cards that have waited are charged. With `data_lost`, it needs
// `hotel:write`. Without a lost period it changes nothing.
//
// Scope: `hotel:write` or `billing:write` or `hotel:manage`.
func (group *HotelsAPI) CloseLostPeriod(ctx context.Context, hotelID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/lost-period/close", hotelID),
		keyed:  true,
	}, options)
}

// Create: Create a hotel.
//
// With its room types and rate plans. The id follows from the `reference`, which must be new: 409
// `reference-taken` otherwise.
//
// Scope: `hotel:write` or `hotel:manage`.
func (group *HotelsAPI) Create(ctx context.Context, body *HotelCreate, options ...Option) (*Hotel, error) {
	return send[Hotel](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels"),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Get: Get a hotel.
//
// With all of its room types and rate plans, including those that are off sale.
//
// Scope: `hotel:read` or `hotel:write` or `connections:write` or `exports:read` or `hotel:manage`.
func (group *HotelsAPI) Get(ctx context.Context, hotelID string, options ...Option) (*Hotel, error) {
	return send[Hotel](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}", hotelID),
	}, options)
}

// GetTaxChange: Get the progress of a change of taxes.
//
// After a hotel's taxes have changed, its reservations get the new rates in batches. Each one that changes has
// its usual events.
//
// Scope: `hotel:read` or `hotel:write` or `connections:write` or `exports:read` or `hotel:manage`.
func (group *HotelsAPI) GetTaxChange(ctx context.Context, hotelID string, options ...Option) (*TaxChange, error) {
	return send[TaxChange](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/tax-change", hotelID),
	}, options)
}

// ImportAll: Import hotels.
//
// Creates or updates the hotel with the `reference` of each item, at most 200 or 1 MiB. The response has one
// result for each; an item that fails does not affect the others and can be retried. Instead of an array, the
// body may have one JSON object on each line (NDJSON, `application/x-ndjson`).
//
// Scope: `hotel:write` or `hotel:manage`.
func (group *HotelsAPI) ImportAll(ctx context.Context, body []HotelCreate, options ...Option) (*ImportResults, error) {
	return send[ImportResults](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/import"),
		body:   body,
		keyed:  true,
	}, options)
}

// ListHotelsParams are the parameters of Hotels.List.
type ListHotelsParams struct {
	// Only if changed at or after this instant.
	UpdatedSince time.Time
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListHotelsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "updated_since", params.UpdatedSince)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List your hotels.
//
// Those that your token names, with any scope of a hotel. Sorted by id, including those that cannot be booked.
// Their settings are in `getHotel`.
//
// Scope: `hotel:read` or `rates:read` or `promotions:read` or `rooms:read` or `stays:read` or
// `reservations:read` or `payments:read` or `folio:write` or `invoices:read` or `reports:read` or `feeds:read`
// or `imports:write` or `privacy:write` or `staff:read` or `bank_details:write` or `hotel:write` or
// `rates:write` or `rooms:write` or `desk:write` or `billing:write` or `refunds:write` or `books:read` or
// `channel:write` or `feeds:write` or `connections:write` or `exports:read` or `hotel:manage` or `staff:write`.
func (group *HotelsAPI) List(ctx context.Context, params *ListHotelsParams, options ...Option) (*HotelSummaryPage, error) {
	return send[HotelSummaryPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *HotelsAPI) ListAll(ctx context.Context, params *ListHotelsParams, options ...Option) *Iterator[HotelSummary] {
	var next ListHotelsParams
	if params != nil {
		next = *params
	}
	return &Iterator[HotelSummary]{next: func(cursor string) (*page[HotelSummary], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[HotelSummary]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ReportMissingData: Report missing data.
//
// States that the night audit's `lost_period` was not only an outage, as when an earlier disk was put back.
// Invoices and receipts begin a new series of numbers. Enter the missing data, and then close the period.
// Without a lost period it changes nothing.
//
// Scope: `hotel:write` or `billing:write` or `hotel:manage`.
func (group *HotelsAPI) ReportMissingData(ctx context.Context, hotelID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/lost-period/report", hotelID),
		keyed:  true,
	}, options)
}

// ReviewSurge: Review a surge of reservations.
//
// Cancels or keeps reservations from the night audit's `surge_reservation_ids`. A cancellation has no fee, its
// guest is notified, and `reinstateReservation` takes it back. Reservations that are not in that list, for
// example because they were paid since, stay as they are.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *HotelsAPI) ReviewSurge(ctx context.Context, hotelID string, body *SurgeReview, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/surge/review", hotelID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// UpdateHotelParams are the parameters of Hotels.Update.
type UpdateHotelParams struct {
	// If true, nothing changes: the response shows the hotel as it would be, and the reservations that would get
	// other taxes
	DryRun *bool
}

func (params *UpdateHotelParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "dry_run", params.DryRun)
	}
	return query
}

// Update: Change a hotel.
//
// Its reference and its currency cannot be changed. Rate plans follow the seasons and terms that they name. New
// taxes also apply to the open nights and extras of existing reservations, within about a minute: see
// `getTaxChange`.
//
// Scope: `hotel:write` or `hotel:manage`.
func (group *HotelsAPI) Update(ctx context.Context, hotelID string, body *HotelUpdate, params *UpdateHotelParams, options ...Option) (*Hotel, error) {
	return send[Hotel](ctx, group.client, call{
		method: http.MethodPatch,
		path:   expand("/v1/hotels/{hotel_id}", hotelID),
		query:  params.query(),
		body:   optional(body),
	}, options)
}

// HousekeepingAPI has the operations of this group.
type HousekeepingAPI struct{ client *Client }

// CloseRoomFault: Close a fault of a room.
//
// Without `desk:write`, only your own can be closed. Repeating it changes nothing.
//
// Scope: `rooms:write` or `hotel:manage`.
func (group *HousekeepingAPI) CloseRoomFault(ctx context.Context, hotelID string, roomID string, body *RoomFaultReport, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/rooms/{room_id}/close-fault", hotelID, roomID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// GetHeadCountsParams are the parameters of Housekeeping.GetHeadCounts.
type GetHeadCountsParams struct {
	// The date on which the night begins
	// Required.
	Date string
}

func (params *GetHeadCountsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "date", params.Date)
	}
	return query
}

// GetHeadCounts: Get the head counts of a night.
//
// The people in each room, with their cots, meals and extras. The breakfast list of a morning is that of the
// night before.
//
// Scope: `rooms:read` or `hotel:write` or `rooms:write` or `desk:write` or `exports:read` or `hotel:manage`.
func (group *HousekeepingAPI) GetHeadCounts(ctx context.Context, hotelID string, params *GetHeadCountsParams, options ...Option) (*HeadCounts, error) {
	return send[HeadCounts](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/head-counts", hotelID),
		query:  params.query(),
	}, options)
}

// GetMinibar: Get the minibar of a room.
//
// The articles, and the stays that can be charged for them. It names no guest and no reservation.
//
// Scope: `rooms:write` or `hotel:manage`.
func (group *HousekeepingAPI) GetMinibar(ctx context.Context, hotelID string, roomID string, options ...Option) (*Minibar, error) {
	return send[Minibar](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/rooms/{room_id}/minibar", hotelID, roomID),
	}, options)
}

// ListRoomFaultsParams are the parameters of Housekeeping.ListRoomFaults.
type ListRoomFaultsParams struct {
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListRoomFaultsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListRoomFaults: List the faults of rooms.
//
// Those that are open, by the number of their room.
//
// Scope: `rooms:read` or `hotel:write` or `rooms:write` or `desk:write` or `exports:read` or `hotel:manage`.
func (group *HousekeepingAPI) ListRoomFaults(ctx context.Context, hotelID string, params *ListRoomFaultsParams, options ...Option) (*RoomFaultPage, error) {
	return send[RoomFaultPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/room-faults", hotelID),
		query:  params.query(),
	}, options)
}

// ListRoomFaultsAll returns what ListRoomFaults returns, from all pages. Pages are read when they are needed.
func (group *HousekeepingAPI) ListRoomFaultsAll(ctx context.Context, hotelID string, params *ListRoomFaultsParams, options ...Option) *Iterator[RoomFault] {
	var next ListRoomFaultsParams
	if params != nil {
		next = *params
	}
	return &Iterator[RoomFault]{next: func(cursor string) (*page[RoomFault], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListRoomFaults(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[RoomFault]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// PostMinibar: Post articles of a minibar.
//
// Charges them to a stay at their listed prices, all or none. Send an `Idempotency-Key`, so that a retry does
// not charge twice.
//
// Scope: `rooms:write` or `hotel:manage`.
func (group *HousekeepingAPI) PostMinibar(ctx context.Context, hotelID string, roomID string, body *MinibarPosting, options ...Option) (*Minibar, error) {
	return send[Minibar](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/rooms/{room_id}/minibar/post", hotelID, roomID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// ReportRoomFault: Report a fault of a room.
//
// The front desk sees it among its tasks. The room stays on sale, and has at most 10 faults. Repeating it
// changes nothing.
//
// Scope: `rooms:write` or `hotel:manage`.
func (group *HousekeepingAPI) ReportRoomFault(ctx context.Context, hotelID string, roomID string, body *RoomFaultReport, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/rooms/{room_id}/report-fault", hotelID, roomID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// ReverseMinibarLine: Reverse an article of a minibar.
//
// 409 `not-reversible` unless its line is `reversible`. The front desk corrects others with `reverseFolioLine`.
//
// Scope: `rooms:write` or `hotel:manage`.
func (group *HousekeepingAPI) ReverseMinibarLine(ctx context.Context, hotelID string, roomID string, lineNumber int32, body *MinibarReversal, options ...Option) (*Minibar, error) {
	return send[Minibar](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/rooms/{room_id}/minibar/lines/{line_number}/reverse", hotelID, roomID, lineNumber),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// InvoicesAPI has the operations of this group.
type InvoicesAPI struct{ client *Client }

// Cancel: Cancel an invoice with a credit note.
//
// Its charges can then be invoiced again, for example with another address. No money is refunded, and the folio
// does not change. Repeating it returns the same credit note.
//
// Scope: `billing:write` or `hotel:manage`.
func (group *InvoicesAPI) Cancel(ctx context.Context, invoiceID string, options ...Option) (*Invoice, error) {
	return send[Invoice](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/invoices/{invoice_id}/credit-note", invoiceID),
		keyed:  true,
	}, options)
}

// Create: Issue an invoice.
//
// It has the charges of one `payer`, or some of them. With days to pay, its open amount is neither asked of the
// guest nor charged to the saved card; record its `bank_transfer` with `POST /v1/payments`. It replaces the
// `simplified` invoices of these charges, which get credit notes, and is mailed to its payer. Without a `vat_id`
// of the hotel it is a plain bill.
//
// Scope: `billing:write` or `hotel:manage`.
func (group *InvoicesAPI) Create(ctx context.Context, reservationID string, body *InvoiceCreate, options ...Option) (*Invoice, error) {
	return send[Invoice](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/invoices", reservationID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Get: Get an invoice or a credit note.
//
// Returns it as data. It is also available as PDF and as XML.
//
// Scope: `invoices:read` or `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or
// `books:read` or `exports:read` or `hotel:manage`.
func (group *InvoicesAPI) Get(ctx context.Context, invoiceID string, options ...Option) (*Invoice, error) {
	return send[Invoice](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/invoices/{invoice_id}", invoiceID),
	}, options)
}

// GetDocument: Get an invoice as PDF.
//
// A PDF/A-3 with the XML inside (Factur-X, ZUGFeRD; profile EN 16931).
//
// Scope: `invoices:read` or `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or
// `books:read` or `exports:read` or `hotel:manage`.
func (group *InvoicesAPI) GetDocument(ctx context.Context, invoiceID string, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/invoices/{invoice_id}/invoice.pdf", invoiceID),
	}, options)
}

// GetUninvoicedCharges: Get the charges without an invoice.
//
// For staff: each payer's sum, and the detail without which its invoice is withheld. Set the hotel's `vat_id`,
// or call `createInvoice` with a `buyer`.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *InvoicesAPI) GetUninvoicedCharges(ctx context.Context, reservationID string, options ...Option) (*UninvoicedCharges, error) {
	return send[UninvoicedCharges](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reservations/{reservation_id}/uninvoiced-charges", reservationID),
	}, options)
}

// GetXml: Get an invoice as XML.
//
// EN 16931, in the syntax UN/CEFACT Cross Industry Invoice. It is not found unless the invoice `has_xml`.
//
// Scope: `invoices:read` or `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or
// `books:read` or `exports:read` or `hotel:manage`.
func (group *InvoicesAPI) GetXml(ctx context.Context, invoiceID string, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/invoices/{invoice_id}/invoice.xml", invoiceID),
	}, options)
}

// ListInvoicesParams are the parameters of Invoices.List.
type ListInvoicesParams struct {
	// Only those with an open amount
	OnlyOpen *bool
	// Only if issued on or after this date
	From string
	// Only if issued on or before this date
	To string
	// Only if issued, imported, paid, cancelled or otherwise changed at or after this instant
	UpdatedSince time.Time
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListInvoicesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "only_open", params.OnlyOpen)
		set(query, "from", params.From)
		set(query, "to", params.To)
		set(query, "updated_since", params.UpdatedSince)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List the invoices of a hotel.
//
// With their credit notes, the newest first; with `updated_since`, the latest change first.
//
// Scope: `invoices:read` or `billing:write` or `books:read` or `exports:read` or `hotel:manage`.
func (group *InvoicesAPI) List(ctx context.Context, hotelID string, params *ListInvoicesParams, options ...Option) (*InvoicePage, error) {
	return send[InvoicePage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/invoices", hotelID),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *InvoicesAPI) ListAll(ctx context.Context, hotelID string, params *ListInvoicesParams, options ...Option) *Iterator[Invoice] {
	var next ListInvoicesParams
	if params != nil {
		next = *params
	}
	return &Iterator[Invoice]{next: func(cursor string) (*page[Invoice], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Invoice]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ListReservationInvoicesParams are the parameters of Invoices.ListForReservation.
type ListReservationInvoicesParams struct {
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListReservationInvoicesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListForReservation: List the invoices of a reservation.
//
// With their credit notes, in the order of their issue.
//
// Scope: `invoices:read` or `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or
// `books:read` or `exports:read` or `hotel:manage`.
func (group *InvoicesAPI) ListForReservation(ctx context.Context, reservationID string, params *ListReservationInvoicesParams, options ...Option) (*InvoicePage, error) {
	return send[InvoicePage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reservations/{reservation_id}/invoices", reservationID),
		query:  params.query(),
	}, options)
}

// ListForReservationAll returns what ListForReservation returns, from all pages. Pages are read when they are needed.
func (group *InvoicesAPI) ListForReservationAll(ctx context.Context, reservationID string, params *ListReservationInvoicesParams, options ...Option) *Iterator[Invoice] {
	var next ListReservationInvoicesParams
	if params != nil {
		next = *params
	}
	return &Iterator[Invoice]{next: func(cursor string) (*page[Invoice], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListForReservation(ctx, reservationID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Invoice]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ListUninvoicedReservationsParams are the parameters of Invoices.ListUninvoicedReservations.
type ListUninvoicedReservationsParams struct {
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListUninvoicedReservationsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListUninvoicedReservations: List reservations without an invoice.
//
// Reservations that are over, and whose guests have charges that are not invoiced automatically: imported ones,
// those that ended before the hotel was moved to this server, those of erased guests, and those whose invoice
// would have lacked the hotel's `vat_id` or a required address. The oldest come first. `getUninvoicedCharges`
// names the detail. Call `createInvoice` for each payer; after an erasure, without a `buyer`. The list is empty
// while invoices are turned off.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *InvoicesAPI) ListUninvoicedReservations(ctx context.Context, hotelID string, params *ListUninvoicedReservationsParams, options ...Option) (*ReservationPage, error) {
	return send[ReservationPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/uninvoiced-reservations", hotelID),
		query:  params.query(),
	}, options)
}

// ListUninvoicedReservationsAll returns what ListUninvoicedReservations returns, from all pages. Pages are read when they are needed.
func (group *InvoicesAPI) ListUninvoicedReservationsAll(ctx context.Context, hotelID string, params *ListUninvoicedReservationsParams, options ...Option) *Iterator[Reservation] {
	var next ListUninvoicedReservationsParams
	if params != nil {
		next = *params
	}
	return &Iterator[Reservation]{next: func(cursor string) (*page[Reservation], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListUninvoicedReservations(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Reservation]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// MovesAPI has the operations of this group.
type MovesAPI struct{ client *Client }

// Cancel: Cancel a move.
//
// Possible until the move is switching. Added replicas are removed again.
//
// Scope: `cluster:manage`.
func (group *MovesAPI) Cancel(ctx context.Context, moveID string, options ...Option) (*ReplicaMove, error) {
	return send[ReplicaMove](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/cluster/moves/{move_id}/cancel", moveID),
		keyed:  true,
	}, options)
}

// Create: Move a replica, or leadership.
//
// Starts the move; it continues in the background while the group serves. Repeating the request while the move
// is active returns the same move.
//
// Scope: `cluster:manage`.
func (group *MovesAPI) Create(ctx context.Context, body *ReplicaMoveCreate, options ...Option) (*ReplicaMove, error) {
	return send[ReplicaMove](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/cluster/moves"),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Get: Get a move.
//
// Read it again until `phase` is `done`, `failed` or `cancelled`.
//
// Scope: `cluster:read` or `cluster:manage`.
func (group *MovesAPI) Get(ctx context.Context, moveID string, options ...Option) (*ReplicaMove, error) {
	return send[ReplicaMove](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/cluster/moves/{move_id}", moveID),
	}, options)
}

// ListMovesParams are the parameters of Moves.List.
type ListMovesParams struct {
	// Only moves that have not ended
	Active *bool
	// Only if their phase changed at or after this instant.
	UpdatedSince time.Time
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListMovesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "active", params.Active)
		set(query, "updated_since", params.UpdatedSince)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List moves.
//
// Newest first; old moves that have ended are dropped. A single node has none.
//
// Scope: `cluster:read` or `cluster:manage`.
func (group *MovesAPI) List(ctx context.Context, params *ListMovesParams, options ...Option) (*ReplicaMovePage, error) {
	return send[ReplicaMovePage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/cluster/moves"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *MovesAPI) ListAll(ctx context.Context, params *ListMovesParams, options ...Option) *Iterator[ReplicaMove] {
	var next ListMovesParams
	if params != nil {
		next = *params
	}
	return &Iterator[ReplicaMove]{next: func(cursor string) (*page[ReplicaMove], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[ReplicaMove]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// NodesAPI has the operations of this group.
type NodesAPI struct{ client *Client }

// DecommissionNodeParams are the parameters of Nodes.Decommission.
type DecommissionNodeParams struct {
	// Only return the plan
	DryRun *bool
}

func (params *DecommissionNodeParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "dry_run", params.DryRun)
	}
	return query
}

// Decommission: Remove a node permanently.
//
// Its replicas move to other nodes first; then its certificate is denied. Refused unless it is forced if no
// other node can take the replicas and groups would be left without a spare one; a dry run lists these groups.
//
// Scope: `cluster:manage`.
func (group *NodesAPI) Decommission(ctx context.Context, node string, body *NodeDrain, params *DecommissionNodeParams, options ...Option) (*NodeDrainResult, error) {
	return send[NodeDrainResult](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/cluster/nodes/{node}/decommission", node),
		query:  params.query(),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// DrainNodeParams are the parameters of Nodes.Drain.
type DrainNodeParams struct {
	// Only return the plan
	DryRun *bool
}

func (params *DrainNodeParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "dry_run", params.DryRun)
	}
	return query
}

// Drain: Drain a node.
//
// Leadership moves off the node at once, and replicas where another node can take them. The response lists the
// replicas that remain, and whether the node can be stopped with them. One node at a time. Refused unless it is
// forced if a group would lose its majority without the node, or the last spare replica while another one is
// missing; a dry run lists these groups.
//
// Scope: `cluster:manage`.
func (group *NodesAPI) Drain(ctx context.Context, node string, body *NodeDrain, params *DrainNodeParams, options ...Option) (*NodeDrainResult, error) {
	return send[NodeDrainResult](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/cluster/nodes/{node}/drain", node),
		query:  params.query(),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Get: Get a node.
//
// Also one that was decommissioned.
//
// Scope: `cluster:read` or `cluster:manage`.
func (group *NodesAPI) Get(ctx context.Context, node string, options ...Option) (*ClusterNode, error) {
	return send[ClusterNode](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/cluster/nodes/{node}", node),
	}, options)
}

// Kill: Kill a node to try out a failure.
//
// Ends its process at once, as `kill -9` does. Only where `auberge serve --nodes` runs the nodes. A node that
// kills itself does not respond.
//
// Scope: `cluster:manage`.
func (group *NodesAPI) Kill(ctx context.Context, node string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/cluster/nodes/{node}/kill", node),
		keyed:  true,
	}, options)
}

// ListNodesParams are the parameters of Nodes.List.
type ListNodesParams struct {
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListNodesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List nodes.
//
// Sorted by name, without decommissioned nodes.
//
// Scope: `cluster:read` or `cluster:manage`.
func (group *NodesAPI) List(ctx context.Context, params *ListNodesParams, options ...Option) (*ClusterNodePage, error) {
	return send[ClusterNodePage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/cluster/nodes"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *NodesAPI) ListAll(ctx context.Context, params *ListNodesParams, options ...Option) *Iterator[ClusterNode] {
	var next ListNodesParams
	if params != nil {
		next = *params
	}
	return &Iterator[ClusterNode]{next: func(cursor string) (*page[ClusterNode], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[ClusterNode]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// Start: Start a node that was killed.
//
// Only where `auberge serve --nodes` runs the nodes. Returns when the process is started; it needs some seconds
// to take part again.
//
// Scope: `cluster:manage`.
func (group *NodesAPI) Start(ctx context.Context, node string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/cluster/nodes/{node}/start", node),
		keyed:  true,
	}, options)
}

// Uncordon: Let a node take replicas again.
//
// Ends a drain.
//
// Scope: `cluster:manage`.
func (group *NodesAPI) Uncordon(ctx context.Context, node string, options ...Option) (*ClusterNode, error) {
	return send[ClusterNode](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/cluster/nodes/{node}/uncordon", node),
		keyed:  true,
	}, options)
}

// OffersAPI has the operations of this group.
type OffersAPI struct{ client *Client }

// ListOffersParams are the parameters of Offers.List.
type ListOffersParams struct {
	// The check-in date, local to the hotel
	// Required.
	CheckIn string
	// The check-out date
	// Required.
	CheckOut string
	// The number of guests in all rooms, with the children; at least one for each room. If omitted, two, or one for
	// each room if there are more rooms; with `reservation_id`, the booked adults and the children.
	Guests int32
	// In place of `guests`: the number of adults, to which the `children` are added.
	Adults int32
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
	// For staff: also lists rooms that are sold out or restricted. They can only be booked with a `portal`, which
	// has sold them already.
	IncludeSoldOut *bool
	// For staff: lists the rooms of this block instead, at its rates. Booking one is a pick-up. Others send the
	// block's `promo_code`.
	BlockID string
	// For staff: the company that a new booking is for, which adds its negotiated rate plans. Guests give its code
	// as `promo_code`.
	CompanyID string
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListOffersParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "check_in", params.CheckIn)
		set(query, "check_out", params.CheckOut)
		set(query, "guests", params.Guests)
		set(query, "adults", params.Adults)
		set(query, "children", params.Children)
		set(query, "rooms", params.Rooms)
		set(query, "reservation_id", params.ReservationID)
		set(query, "stay_id", params.StayID)
		set(query, "promo_code", params.PromoCode)
		set(query, "extras", params.Extras)
		set(query, "override_restrictions", params.OverrideRestrictions)
		set(query, "include_sold_out", params.IncludeSoldOut)
		set(query, "block_id", params.BlockID)
		set(query, "company_id", params.CompanyID)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List the offers of a hotel for a stay.
//
// One item for each room type and rate plan that fits and is available. Each is a sealed quote of price, taxes
// and cancellation policy, valid for 30 minutes. It does not hold the room. For 2 to 4 rooms and up to 10
// guests, the last item is the cheapest combination of different rooms, if it costs less than all equal ones:
// see `parts`. If there are no items, `unavailable` has the reason. Names follow `Accept-Language`, as far as
// the hotel has translated them.
func (group *OffersAPI) List(ctx context.Context, hotelID string, params *ListOffersParams, options ...Option) (*OfferPage, error) {
	return send[OfferPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/offers", hotelID),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *OffersAPI) ListAll(ctx context.Context, hotelID string, params *ListOffersParams, options ...Option) *Iterator[Offer] {
	var next ListOffersParams
	if params != nil {
		next = *params
	}
	return &Iterator[Offer]{next: func(cursor string) (*page[Offer], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Offer]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ListNightPricesParams are the parameters of Offers.ListNightPrices.
type ListNightPricesParams struct {
	// The first night
	// Required.
	From string
	// The last night, included
	// Required.
	To string
	// The number of guests in all rooms, with the children; at least one for each room. If omitted, two, or one for
	// each room if there are more rooms.
	Guests int32
	// In place of `guests`: the number of adults, to which the `children` are added.
	Adults int32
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
		set(query, "adults", params.Adults)
		set(query, "children", params.Children)
		set(query, "rooms", params.Rooms)
	}
	return query
}

// ListNightPrices: List the lowest prices of a hotel by night.
//
// One item for each night, for a calendar. The total of a stay can be higher than the sum of its nights, because
// all of them are in one room type and rate plan: see `GET /v1/hotels/{hotel_id}/offers`. At most 62 nights.
func (group *OffersAPI) ListNightPrices(ctx context.Context, hotelID string, params *ListNightPricesParams, options ...Option) (*HotelNightPage, error) {
	return send[HotelNightPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/prices", hotelID),
		query:  params.query(),
	}, options)
}

// PaymentSettingsAPI has the operations of this group.
type PaymentSettingsAPI struct{ client *Client }

// GetPaymentSettingsParams are the parameters of PaymentSettings.Get.
type GetPaymentSettingsParams struct {
	// The hotel that is paid, which may have a Stripe account of its own. Without it, the key is the server's.
	HotelID string
}

func (params *GetPaymentSettingsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "hotel_id", params.HotelID)
	}
	return query
}

// Get: Get the settings for a card form.
//
// It needs no token, because the server's own pages show the same key to every visitor. The operator or the
// hotel can change the key, so read it when you show the form.
func (group *PaymentSettingsAPI) Get(ctx context.Context, params *GetPaymentSettingsParams, options ...Option) (*PaymentSettings, error) {
	return send[PaymentSettings](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/payment-settings"),
		query:  params.query(),
	}, options)
}

// PaymentsAPI has the operations of this group.
type PaymentsAPI struct{ client *Client }

// Cancel: Cancel an open payment.
//
// Abandons a payment that is `processing` or `requires_action`, so that another card can be used at once. Waits
// up to nine seconds for the bank. The payment has then `failed` with the code `cancelled`, or has `succeeded`
// if the card was charged before. A payment that has failed is returned as it is; one that had succeeded is
// refused: cancel the reservation instead.
//
// Scope: `payments:write`.
func (group *PaymentsAPI) Cancel(ctx context.Context, paymentID string, options ...Option) (*Payment, error) {
	return send[Payment](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/payments/{payment_id}/cancel", paymentID),
		keyed:  true,
	}, options)
}

// ChargeSavedCard: Charge the saved card.
//
// After a charge has failed, or with an `amount` to settle the bill. The bank answers later: read the
// reservation or its payments. 409 `not-payable` without a card, if nothing is due, or while a payment is open.
//
// The card is charged at most the stay and the fees that the guest has agreed to, and from check-in on,
// incidentals up to the hotel's `card_incidentals_max_amount`. More is refused with 409 `not-payable`, which
// names the `chargeable` amount. Each charge is in the security log.
//
// Scope: `billing:write` or `hotel:manage`.
func (group *PaymentsAPI) ChargeSavedCard(ctx context.Context, reservationID string, body *SavedCardCharge, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/charge", reservationID),
		body:   optional(body),
		keyed:  true,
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
// A confirmed reservation can have any number of payments, each by card up to the amount that is due.
//
// Staff of the hotel records money that it has received with the payment method `cash`, `card_terminal`,
// `bank_transfer` or the id of one of the hotel's `payment_methods`: any amount, also after a cancellation. It
// confirms a held reservation, and an excess is credit. Cash that settles the balance to the hotel's
// `cash_step_amount` has its difference written off.
//
// Scope: `payments:write` or `billing:write` or `hotel:manage`.
func (group *PaymentsAPI) Create(ctx context.Context, body *PaymentCreate, options ...Option) (*Payment, error) {
	return send[Payment](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/payments"),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// DecideDispute: Decide an imported dispute.
//
// For staff of the hotel and administrators. The bank does not report to this server about a payment that was
// imported, so record its decision here. It is for the most urgent open dispute, or else for the latest: one
// that was lost can still be won. The books, the folio and the refunds that have waited then follow as after a
// report of the bank.
//
// Scope: `refunds:write` or `cluster:manage` or `hotel:manage`.
func (group *PaymentsAPI) DecideDispute(ctx context.Context, paymentID string, body *DisputeDecision, options ...Option) (*Payment, error) {
	return send[Payment](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/payments/{payment_id}/decide-dispute", paymentID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Get: Get a payment.
//
// For its owner, staff of the hotel and administrators. Read it again while it is `processing`.
//
// Scope: `payments:read` or `payments:write` or `cluster:manage` or `billing:write` or `refunds:write` or
// `books:read` or `hotel:manage`.
func (group *PaymentsAPI) Get(ctx context.Context, paymentID string, options ...Option) (*Payment, error) {
	return send[Payment](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/payments/{payment_id}", paymentID),
	}, options)
}

// GetReceipt: Get the receipt as PDF.
//
// A payment has a receipt once it has succeeded. Refunds do not change it: they get refund receipts. Receipts
// state no tax: invoices do. The receipt of a voided payment is marked void.
//
// Scope: `payments:read` or `payments:write` or `cluster:manage` or `billing:write` or `refunds:write` or
// `books:read` or `hotel:manage`.
func (group *PaymentsAPI) GetReceipt(ctx context.Context, paymentID string, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/payments/{payment_id}/receipt.pdf", paymentID),
	}, options)
}

// ImportBankStatementParams are the parameters of Payments.ImportBankStatement.
type ImportBankStatementParams struct {
	// If true, nothing changes: the response has the matches
	DryRun *bool
}

func (params *ImportBankStatementParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "dry_run", params.DryRun)
	}
	return query
}

// ImportBankStatement: Import a bank statement.
//
// Matches its lines with deposits, invoices, and the open items of companies and portals, and records the
// certain matches as bank transfers. Send the same file again with `accept`, `undo` or `corrections` to decide
// about the others.
//
// A line is recorded once, also if statements overlap, and no name or text of it is stored. A statement of
// another account or currency, or with a line that cannot be read, is refused and records nothing.
//
// Scope: `billing:write` or `hotel:manage`.
func (group *PaymentsAPI) ImportBankStatement(ctx context.Context, hotelID string, body *BankStatementImport, params *ImportBankStatementParams, options ...Option) (*BankStatementResult, error) {
	return send[BankStatementResult](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/bank-statements", hotelID),
		query:  params.query(),
		body:   optional(body),
		keyed:  true,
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
	// Only payments on which staff has to act, see `attention`: a refund failed, the bank captured a wrong amount,
	// or a dispute needs a response
	NeedsAttention *bool
	// Only if changed at or after this instant. Without `reservation_id`, the latest change then comes first.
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
// Scope: `payments:read` or `payments:write` or `cluster:manage` or `billing:write` or `refunds:write` or
// `books:read` or `hotel:manage`.
func (group *PaymentsAPI) List(ctx context.Context, params *ListPaymentsParams, options ...Option) (*PaymentPage, error) {
	return send[PaymentPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/payments"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *PaymentsAPI) ListAll(ctx context.Context, params *ListPaymentsParams, options ...Option) *Iterator[Payment] {
	var next ListPaymentsParams
	if params != nil {
		next = *params
	}
	return &Iterator[Payment]{next: func(cursor string) (*page[Payment], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Payment]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// MoveCredit: Move credit to another reservation.
//
// For staff of the hotel. The amount is paid out of this payment and into a new one, both with the method
// `moved_credit`, or neither is done. The bank is not involved, even for a card payment. Only staff refunds the
// new payment, and voiding it takes the move back. It is `failed` with `credit_changed` if a payment of the same
// payer was refunded at the same time.
//
// Scope: `refunds:write` or `hotel:manage`.
func (group *PaymentsAPI) MoveCredit(ctx context.Context, paymentID string, body *CreditMove, options ...Option) (*Payment, error) {
	return send[Payment](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/payments/{payment_id}/move-credit", paymentID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// SendLink: Mail the guest a payment link.
//
// At most once a minute. Until it is paid, the reservation has a `payment.request`. 409 `not-payable` if nothing
// is due or a payment is open.
//
// Scope: `billing:write` or `hotel:manage`.
func (group *PaymentsAPI) SendLink(ctx context.Context, reservationID string, body *PaymentLinkCreate, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/payment-link", reservationID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// VoidPayment: Void a payment.
//
// For staff of the hotel and administrators. Takes back a payment that was entered by mistake and has no refund,
// with its rounding. No money moves: the amount is due again, the receipt is marked void, and no refund receipt
// is made. Moved credit returns to the booking that it came from. A payment that is voided already is returned
// as it is; giving it another method is refused.
//
// Scope: `refunds:write` or `cluster:manage` or `hotel:manage`.
func (group *PaymentsAPI) VoidPayment(ctx context.Context, paymentID string, body *PaymentVoid, options ...Option) (*Payment, error) {
	return send[Payment](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/payments/{payment_id}/void", paymentID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// PhotosAPI has the operations of this group.
type PhotosAPI struct{ client *Client }

// Create: Add a photo to a hotel.
//
// It is stored as JPEG, in up to three widths and without metadata such as the place where it was taken. A hotel
// has at most 60 photos, with those of its room types. A file is not added twice for the same place.
//
// Scope: `hotel:write` or `hotel:manage`.
func (group *PhotosAPI) Create(ctx context.Context, hotelID string, body *HotelPhotoCreate, options ...Option) (*HotelPhoto, error) {
	return send[HotelPhoto](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/photos", hotelID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Delete: Remove a photo.
//
// Its files are deleted as well.
//
// Scope: `hotel:write` or `hotel:manage`.
func (group *PhotosAPI) Delete(ctx context.Context, hotelID string, photoID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/hotels/{hotel_id}/photos/{photo_id}", hotelID, photoID),
	}, options)
}

// Get: Get a photo.
//
// Its description and its size. The file is at `path`.
//
// Scope: `hotel:read` or `hotel:write` or `connections:write` or `exports:read` or `hotel:manage`.
func (group *PhotosAPI) Get(ctx context.Context, hotelID string, photoID string, options ...Option) (*HotelPhoto, error) {
	return send[HotelPhoto](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/photos/{photo_id}", hotelID, photoID),
	}, options)
}

// ListPhotosParams are the parameters of Photos.List.
type ListPhotosParams struct {
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListPhotosParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List the photos of a hotel.
//
// In their order, without those of other servers, which the hotel names itself.
//
// Scope: `hotel:read` or `hotel:write` or `connections:write` or `exports:read` or `hotel:manage`.
func (group *PhotosAPI) List(ctx context.Context, hotelID string, params *ListPhotosParams, options ...Option) (*HotelPhotoPage, error) {
	return send[HotelPhotoPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/photos", hotelID),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *PhotosAPI) ListAll(ctx context.Context, hotelID string, params *ListPhotosParams, options ...Option) *Iterator[HotelPhoto] {
	var next ListPhotosParams
	if params != nil {
		next = *params
	}
	return &Iterator[HotelPhoto]{next: func(cursor string) (*page[HotelPhoto], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[HotelPhoto]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// Update: Change a photo.
//
// Its description, its room type, or its place among the photos of the hotel.
//
// Scope: `hotel:write` or `hotel:manage`.
func (group *PhotosAPI) Update(ctx context.Context, hotelID string, photoID string, body *HotelPhotoUpdate, options ...Option) (*HotelPhoto, error) {
	return send[HotelPhoto](ctx, group.client, call{
		method: http.MethodPatch,
		path:   expand("/v1/hotels/{hotel_id}/photos/{photo_id}", hotelID, photoID),
		body:   optional(body),
	}, options)
}

// PrivacyAPI has the operations of this group.
type PrivacyAPI struct{ client *Client }

// ErasePersonalData: Erase a person's data.
//
// Anonymises everything that the caller's export of this person has, receipts included, and removes the reviews.
// This cannot be undone. Amounts, dates and documents with a buyer's address stay. Refused while a stay is still
// to come. The old bytes leave the disks within 24 hours, or with `vacuumCluster`. Safe to retry.
//
// Scope: `privacy:write` or `cluster:manage` or `hotel:manage`.
func (group *PrivacyAPI) ErasePersonalData(ctx context.Context, body *PrivacyRequest, options ...Option) (*PrivacyErasure, error) {
	return send[PrivacyErasure](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/privacy/erasures"),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// ExportPersonalData: Export a person's data.
//
// Managers get the person's guest records and reservations at their hotels, with payments and reviews.
// Administrators get those of all hotels, and the account. People need a recent sign-in. An unknown address or
// guest has an empty export. If several people use an address, the request needs `name` or `all`.
//
// Scope: `exports:read` or `cluster:manage` or `hotel:manage`.
func (group *PrivacyAPI) ExportPersonalData(ctx context.Context, body *PrivacyRequest, options ...Option) (*PrivacyExport, error) {
	return send[PrivacyExport](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/privacy/exports"),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// PromotionCodesAPI has the operations of this group.
type PromotionCodesAPI struct{ client *Client }

// Create: Add a promotion code.
//
// The code must be new, and is its id. A hotel has at most 100.
//
// Scope: `hotel:write` or `hotel:manage`.
func (group *PromotionCodesAPI) Create(ctx context.Context, hotelID string, body *Promotion, options ...Option) (*Promotion, error) {
	return send[Promotion](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/promotion-codes", hotelID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Delete: Remove a promotion code.
//
// Reservations that have it keep their prices.
//
// Scope: `hotel:write` or `hotel:manage`.
func (group *PromotionCodesAPI) Delete(ctx context.Context, hotelID string, promoCode string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/hotels/{hotel_id}/promotion-codes/{promo_code}", hotelID, promoCode),
	}, options)
}

// Get: Get a promotion code.
//
// The `ETag` is the version of the hotel.
//
// Scope: `promotions:read` or `hotel:write` or `exports:read` or `hotel:manage`.
func (group *PromotionCodesAPI) Get(ctx context.Context, hotelID string, promoCode string, options ...Option) (*Promotion, error) {
	return send[Promotion](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/promotion-codes/{promo_code}", hotelID, promoCode),
	}, options)
}

// ListPromotionCodesParams are the parameters of PromotionCodes.List.
type ListPromotionCodesParams struct {
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListPromotionCodesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List the promotion codes.
//
// Including those that have expired.
//
// Scope: `promotions:read` or `hotel:write` or `exports:read` or `hotel:manage`.
func (group *PromotionCodesAPI) List(ctx context.Context, hotelID string, params *ListPromotionCodesParams, options ...Option) (*PromotionPage, error) {
	return send[PromotionPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/promotion-codes", hotelID),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *PromotionCodesAPI) ListAll(ctx context.Context, hotelID string, params *ListPromotionCodesParams, options ...Option) *Iterator[Promotion] {
	var next ListPromotionCodesParams
	if params != nil {
		next = *params
	}
	return &Iterator[Promotion]{next: func(cursor string) (*page[Promotion], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Promotion]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// Update: Change a promotion code.
//
// To replace `percent` by `amount`, or the other way round, set the old one to null.
//
// Scope: `hotel:write` or `hotel:manage`.
func (group *PromotionCodesAPI) Update(ctx context.Context, hotelID string, promoCode string, body *PromotionUpdate, options ...Option) (*Promotion, error) {
	return send[Promotion](ctx, group.client, call{
		method: http.MethodPatch,
		path:   expand("/v1/hotels/{hotel_id}/promotion-codes/{promo_code}", hotelID, promoCode),
		body:   optional(body),
	}, options)
}

// RatePlansAPI has the operations of this group.
type RatePlansAPI struct{ client *Client }

// Create: Add a rate plan.
//
// Its name must differ from those of the other rate plans of the room type that are on sale.
//
// Scope: `hotel:write` or `hotel:manage`.
func (group *RatePlansAPI) Create(ctx context.Context, hotelID string, roomTypeID string, body *HotelRatePlanCreate, options ...Option) (*HotelRatePlan, error) {
	return send[HotelRatePlan](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/room-types/{room_type_id}/rate-plans", hotelID, roomTypeID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Delete: Take a rate plan off sale.
//
// Its reservations stay valid, and it can still be read, with `active` false. Repeating it changes nothing.
//
// Scope: `hotel:write` or `hotel:manage`.
func (group *RatePlansAPI) Delete(ctx context.Context, hotelID string, roomTypeID string, ratePlanID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/hotels/{hotel_id}/room-types/{room_type_id}/rate-plans/{rate_plan_id}", hotelID, roomTypeID, ratePlanID),
	}, options)
}

// Get: Get a rate plan.
//
// The `ETag` is the version of the hotel.
//
// Scope: `hotel:read` or `hotel:write` or `connections:write` or `exports:read` or `hotel:manage`.
func (group *RatePlansAPI) Get(ctx context.Context, hotelID string, roomTypeID string, ratePlanID string, options ...Option) (*HotelRatePlan, error) {
	return send[HotelRatePlan](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/room-types/{room_type_id}/rate-plans/{rate_plan_id}", hotelID, roomTypeID, ratePlanID),
	}, options)
}

// ListRatePlansParams are the parameters of RatePlans.List.
type ListRatePlansParams struct {
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListRatePlansParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List the rate plans of a room type.
//
// Including those that are off sale.
//
// Scope: `hotel:read` or `hotel:write` or `connections:write` or `exports:read` or `hotel:manage`.
func (group *RatePlansAPI) List(ctx context.Context, hotelID string, roomTypeID string, params *ListRatePlansParams, options ...Option) (*HotelRatePlanPage, error) {
	return send[HotelRatePlanPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/room-types/{room_type_id}/rate-plans", hotelID, roomTypeID),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *RatePlansAPI) ListAll(ctx context.Context, hotelID string, roomTypeID string, params *ListRatePlansParams, options ...Option) *Iterator[HotelRatePlan] {
	var next ListRatePlansParams
	if params != nil {
		next = *params
	}
	return &Iterator[HotelRatePlan]{next: func(cursor string) (*page[HotelRatePlan], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, hotelID, roomTypeID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[HotelRatePlan]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// UpdateRatePlanParams are the parameters of RatePlans.Update.
type UpdateRatePlanParams struct {
	// If true, nothing changes: the response shows the rate plan as it would be
	DryRun *bool
}

func (params *UpdateRatePlanParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "dry_run", params.DryRun)
	}
	return query
}

// Update: Change a rate plan.
//
// It keeps its id, and the rate plans that are derived from it follow. Reservations keep their prices and terms.
//
// Scope: `hotel:write` or `hotel:manage`.
func (group *RatePlansAPI) Update(ctx context.Context, hotelID string, roomTypeID string, ratePlanID string, body *HotelRatePlanUpdate, params *UpdateRatePlanParams, options ...Option) (*HotelRatePlan, error) {
	return send[HotelRatePlan](ctx, group.client, call{
		method: http.MethodPatch,
		path:   expand("/v1/hotels/{hotel_id}/room-types/{room_type_id}/rate-plans/{rate_plan_id}", hotelID, roomTypeID, ratePlanID),
		query:  params.query(),
		body:   optional(body),
	}, options)
}

// RefundsAPI has the operations of this group.
type RefundsAPI struct{ client *Client }

// Create: Refund a payment.
//
// For staff of the hotel and administrators. A refund pays out the payer's credit. One that exceeds the credit
// needs `beyond_credit` or `line_numbers`, and is refused with 422 without them. A payment that the hotel has
// taken itself, or has imported, counts as paid out at once. Card payments are refunded automatically after
// cancellations and changes.
//
// Scope: `refunds:write` or `cluster:manage` or `hotel:manage`.
func (group *RefundsAPI) Create(ctx context.Context, paymentID string, body *RefundCreate, options ...Option) (*Refund, error) {
	return send[Refund](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/payments/{payment_id}/refunds", paymentID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// GetReceipt: Get a refund receipt as PDF.
//
// The document that the guest got with the mail about the refund.
//
// Scope: `payments:read` or `payments:write` or `cluster:manage` or `billing:write` or `refunds:write` or
// `books:read` or `hotel:manage`.
func (group *RefundsAPI) GetReceipt(ctx context.Context, paymentID string, number string, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/payments/{payment_id}/refund-receipts/{number}/refund-receipt.pdf", paymentID, number),
	}, options)
}

// ListRefundReceiptsParams are the parameters of Refunds.ListReceipts.
type ListRefundReceiptsParams struct {
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListRefundReceiptsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListReceipts: List the refund receipts of a payment.
//
// A refund that succeeds gets a refund receipt with a number of its own. It is no tax document. If the bank
// returns the money of a refund later, another refund receipt reverses the first one.
//
// Scope: `payments:read` or `payments:write` or `cluster:manage` or `billing:write` or `refunds:write` or
// `books:read` or `hotel:manage`.
func (group *RefundsAPI) ListReceipts(ctx context.Context, paymentID string, params *ListRefundReceiptsParams, options ...Option) (*RefundReceiptPage, error) {
	return send[RefundReceiptPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/payments/{payment_id}/refund-receipts", paymentID),
		query:  params.query(),
	}, options)
}

// ListReceiptsAll returns what ListReceipts returns, from all pages. Pages are read when they are needed.
func (group *RefundsAPI) ListReceiptsAll(ctx context.Context, paymentID string, params *ListRefundReceiptsParams, options ...Option) *Iterator[RefundReceipt] {
	var next ListRefundReceiptsParams
	if params != nil {
		next = *params
	}
	return &Iterator[RefundReceipt]{next: func(cursor string) (*page[RefundReceipt], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListReceipts(ctx, paymentID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[RefundReceipt]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// Retry: Retry a refund that failed.
//
// For staff of the hotel and administrators. Makes a new refund with the same amount and reason, and names it in
// `retry_id` of the one that failed. Retrying that one again returns the same new refund. It is refused with 422
// if it exceeds the payer's present credit: make a new refund of the credit then.
//
// Scope: `refunds:write` or `cluster:manage` or `hotel:manage`.
func (group *RefundsAPI) Retry(ctx context.Context, paymentID string, refundID string, options ...Option) (*Refund, error) {
	return send[Refund](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/payments/{payment_id}/refunds/{refund_id}/retry", paymentID, refundID),
		keyed:  true,
	}, options)
}

// Settle: Settle a refund that failed.
//
// For staff of the hotel and administrators, who have paid the guest in another way, for example by bank
// transfer. The refund counts as succeeded from then on. It is refused with 422 if it exceeds the payer's
// present credit.
//
// Scope: `refunds:write` or `cluster:manage` or `hotel:manage`.
func (group *RefundsAPI) Settle(ctx context.Context, paymentID string, refundID string, body *RefundSettle, options ...Option) (*Payment, error) {
	return send[Payment](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/payments/{payment_id}/refunds/{refund_id}/settle", paymentID, refundID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// ReportsAPI has the operations of this group.
type ReportsAPI struct{ client *Client }

// GetReportDocumentParams are the parameters of Reports.GetDocument.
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

// GetDocument: Get the report of a period as PDF.
//
// The figures of the summary report, for printing.
//
// Scope: `reports:read` or `books:read` or `hotel:manage`.
func (group *ReportsAPI) GetDocument(ctx context.Context, hotelID string, params *GetReportDocumentParams, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/reports/summary.pdf", hotelID),
		query:  params.query(),
	}, options)
}

// GetPerformanceReportParams are the parameters of Reports.GetPerformance.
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

// GetPerformance: Get occupancy and revenue by day.
//
// At most 732 days, past or future, on one page.
//
// Scope: `reports:read` or `books:read` or `hotel:manage`.
func (group *ReportsAPI) GetPerformance(ctx context.Context, hotelID string, params *GetPerformanceReportParams, options ...Option) (*PerformanceDayPage, error) {
	return send[PerformanceDayPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/reports/performance", hotelID),
		query:  params.query(),
	}, options)
}

// GetPerformanceReportCsvParams are the parameters of Reports.GetPerformanceCsv.
type GetPerformanceReportCsvParams struct {
	// The first night
	// Required.
	From string
	// The last night, included
	// Required.
	To string
}

func (params *GetPerformanceReportCsvParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
		set(query, "to", params.To)
	}
	return query
}

// GetPerformanceCsv: Get occupancy and revenue by day as CSV.
//
// Its amounts have decimals. Its headings are names such as `rooms_sold`, unless `Accept-Language` names a
// language.
//
// Scope: `reports:read` or `books:read` or `hotel:manage`.
func (group *ReportsAPI) GetPerformanceCsv(ctx context.Context, hotelID string, params *GetPerformanceReportCsvParams, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/reports/performance.csv", hotelID),
		query:  params.query(),
	}, options)
}

// GetReceivables: Get the open items of all companies.
//
// By the days since their invoices were due, for each company and in total.
//
// Scope: `invoices:read` or `billing:write` or `books:read` or `exports:read` or `hotel:manage`.
func (group *ReportsAPI) GetReceivables(ctx context.Context, hotelID string, options ...Option) (*ReceivablesReport, error) {
	return send[ReceivablesReport](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/reports/receivables", hotelID),
	}, options)
}

// GetSummaryReportParams are the parameters of Reports.GetSummary.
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

// GetSummary: Get the sums of a period.
//
// Revenue by room type and source, taxes by rate, tourist tax, payments by method and guests by country, against
// last year. A night counts on its date. Any other line of a folio counts on the business date of its posting.
// When a closed night changes, its rooms, guests and room revenue are corrected, and its other revenue and taxes
// count on the day of the change.
//
// Scope: `reports:read` or `books:read` or `hotel:manage`.
func (group *ReportsAPI) GetSummary(ctx context.Context, hotelID string, params *GetSummaryReportParams, options ...Option) (*ReportSummary, error) {
	return send[ReportSummary](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/reports/summary", hotelID),
		query:  params.query(),
	}, options)
}

// GetSummaryReportCsvParams are the parameters of Reports.GetSummaryCsv.
type GetSummaryReportCsvParams struct {
	// The first night
	// Required.
	From string
	// The last night, included
	// Required.
	To string
	// The table. The default is `overview`
	Table ReportTable
}

func (params *GetSummaryReportCsvParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "from", params.From)
		set(query, "to", params.To)
		set(query, "table", params.Table)
	}
	return query
}

// GetSummaryCsv: Get the sums of a period as CSV.
//
// One table of the summary report.
//
// Scope: `reports:read` or `books:read` or `hotel:manage`.
func (group *ReportsAPI) GetSummaryCsv(ctx context.Context, hotelID string, params *GetSummaryReportCsvParams, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/reports/summary.csv", hotelID),
		query:  params.query(),
	}, options)
}

// ReservationMessagesAPI has the operations of this group.
type ReservationMessagesAPI struct{ client *Client }

// Create: Write to a guest.
//
// Sends an email with a text, an invoice or both. Replies go to the hotel's address. The history of the
// reservation lists it with its status. A reservation has at most 40 messages. Within 24 hours, a person can
// write to 20 addresses, and to 100 after a recent sign-in. All callers of a hotel together can write to 100,
// plus two for each room. Beyond that the answer is 429.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *ReservationMessagesAPI) Create(ctx context.Context, reservationID string, body *ReservationMessageCreate, options ...Option) (*ReservationMessage, error) {
	return send[ReservationMessage](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/messages", reservationID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Get: Get a message to a guest.
//
// For staff. Its `status` says whether the mail server has accepted it.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *ReservationMessagesAPI) Get(ctx context.Context, reservationID string, messageID string, options ...Option) (*ReservationMessage, error) {
	return send[ReservationMessage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reservations/{reservation_id}/messages/{message_id}", reservationID, messageID),
	}, options)
}

// ReservationNotesAPI has the operations of this group.
type ReservationNotesAPI struct{ client *Client }

// Create: Add a note to a reservation.
//
// For colleagues: guests do not see it. A reservation has at most 100 notes.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *ReservationNotesAPI) Create(ctx context.Context, reservationID string, body *NoteCreate, options ...Option) (*ReservationNote, error) {
	return send[ReservationNote](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/notes", reservationID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Get: Get a note of a reservation.
//
// For staff.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *ReservationNotesAPI) Get(ctx context.Context, reservationID string, noteID string, options ...Option) (*ReservationNote, error) {
	return send[ReservationNote](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reservations/{reservation_id}/notes/{note_id}", reservationID, noteID),
	}, options)
}

// ListReservationNotesParams are the parameters of ReservationNotes.List.
type ListReservationNotesParams struct {
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListReservationNotesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List the notes of a reservation.
//
// For staff, the oldest first. They include the reasons for overriding restrictions and for reinstating it.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *ReservationNotesAPI) List(ctx context.Context, reservationID string, params *ListReservationNotesParams, options ...Option) (*ReservationNotePage, error) {
	return send[ReservationNotePage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reservations/{reservation_id}/notes", reservationID),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *ReservationNotesAPI) ListAll(ctx context.Context, reservationID string, params *ListReservationNotesParams, options ...Option) *Iterator[ReservationNote] {
	var next ListReservationNotesParams
	if params != nil {
		next = *params
	}
	return &Iterator[ReservationNote]{next: func(cursor string) (*page[ReservationNote], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, reservationID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[ReservationNote]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ReservationsAPI has the operations of this group.
type ReservationsAPI struct{ client *Client }

// BookForGuest: Book for a guest.
//
// For staff, by phone or at the desk. The reservation belongs to the hotel, and has the deposit and the fees of
// its rate plan unless the request names others. Record a payment with `POST /v1/payments` and the payment
// method `cash`, `card_terminal` or `bank_transfer`. Refused like other reservations: 409 `sold-out`,
// `stop-sell`, `stay-restricted` or `inactive`, 410 `offer-expired`.
//
// Staff also gets offers for a stay that began up to seven days ago, and may be over. Its past nights need no
// free room, and the calendar's restrictions do not apply. It can be cancelled for at least seven days, unless
// it is checked in or out.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *ReservationsAPI) BookForGuest(ctx context.Context, hotelID string, body *DeskReservationCreate, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/reservations", hotelID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Cancel: Cancel a reservation.
//
// A hold is released free of charge. A guest or partner who cancels a confirmed reservation gets
// `refund_if_cancelled_now` back, until `cancellation.cancellable_until`. When the hotel cancels, with
// `hotel:manage`, everything is refunded unless it sets a `fee`; it can cancel until check-out. 409
// `cancellation-closed` afterwards, `wrong-status` after check-in or a no-show. Cancelling again returns the
// same reservation. Staff who sign in as people need a recent sign-in if money is refunded.
//
// Scope: `reservations:write` or `desk:write` or `hotel:manage`.
func (group *ReservationsAPI) Cancel(ctx context.Context, reservationID string, body *ReservationCancel, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/cancel", reservationID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// ChangeReservationParams are the parameters of Reservations.Change.
type ChangeReservationParams struct {
	// If true, nothing changes: the response shows the cost of the change
	DryRun *bool
}

func (params *ChangeReservationParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "dry_run", params.DryRun)
	}
	return query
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
// Scope: `reservations:write` or `desk:write` or `hotel:manage`.
func (group *ReservationsAPI) Change(ctx context.Context, reservationID string, body *ReservationChange, params *ChangeReservationParams, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/change", reservationID),
		query:  params.query(),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Confirm: Confirm a reservation without a payment.
//
// For a hold for which nothing is due now. 409 `payment-required` if it needs a payment or a card, by its rate
// plan or because a limit of unpaid bookings is reached. Unless it is the verified address of the user's
// account, the guest is mailed a code, at most once a minute: 409 `email-code-required`, and 422 for a wrong
// code. 409 `too-many-holds` if a limit is reached and nothing can be paid. Partners and staff have no limits
// and need no code. Confirming again returns the same reservation.
//
// It also accepts an option. If staff confirms one that awaits a payment, that amount becomes a deposit with a
// due date.
//
// Scope: `reservations:write` or `desk:write` or `hotel:manage`.
func (group *ReservationsAPI) Confirm(ctx context.Context, reservationID string, body *ReservationConfirm, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/confirm", reservationID),
		body:   optional(body),
		keyed:  true,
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
func (group *ReservationsAPI) Create(ctx context.Context, body *ReservationCreate, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations"),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// ExtendDeposit: Extend the time to pay a deposit.
//
// Gives the unpaid deposit of a confirmed reservation another due date. It sends no mail.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *ReservationsAPI) ExtendDeposit(ctx context.Context, reservationID string, body *DepositExtend, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/extend-deposit", reservationID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// ExtendOption: Extend an option.
//
// Gives an open option another last day, and mails the guest the offer again. The due date of its deposit moves
// with it. 409 `wrong-status` once it is accepted, released or expired.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *ReservationsAPI) ExtendOption(ctx context.Context, reservationID string, body *OptionExtend, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/extend-option", reservationID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Find: Mail the link to a booking.
//
// If there is a booking with this number and mail address, the guest gets the link to it by mail, at most once a
// minute. The response is the same if there is none. 422 if the number has a typing error.
func (group *ReservationsAPI) Find(ctx context.Context, body *ReservationFind, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/find"),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Get: Get a reservation.
//
// The bearer of the secret link in a guest's mail needs no token: the link's `key` is enough.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *ReservationsAPI) Get(ctx context.Context, reservationID string, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reservations/{reservation_id}", reservationID),
	}, options)
}

// GetCalendar: Get the stay as a calendar file.
//
// iCalendar (RFC 5545), for the guest's calendar.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *ReservationsAPI) GetCalendar(ctx context.Context, reservationID string, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reservations/{reservation_id}/calendar.ics", reservationID),
	}, options)
}

// GetConfirmation: Get the confirmation as PDF.
//
// It contains the guest's secret link only for whoever has the guest's rights: the user who has booked, with the
// scope `reservations:write`, or a caller with the link's `key`. A partner does not get it.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *ReservationsAPI) GetConfirmation(ctx context.Context, reservationID string, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reservations/{reservation_id}/confirmation.pdf", reservationID),
	}, options)
}

// GetHotelReservationsCsvParams are the parameters of Reservations.GetCsvForHotel.
type GetHotelReservationsCsvParams struct {
	// The dates that `from` and `to` apply to: the arrival (the default), any night of the stay, or the day of the
	// booking
	DateType BookingDateType
	// The first date
	From string
	// The last date, included
	To string
	// Only with this status
	Status ReservationStatus
	// Only from `website`, `front_desk`, `partner`, `channel` or `import`, or from the channel with this name
	Source string
	// Only of this company
	CompanyID string
	// Only pick-ups of this block
	BlockID string
}

func (params *GetHotelReservationsCsvParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "date_type", params.DateType)
		set(query, "from", params.From)
		set(query, "to", params.To)
		set(query, "status", params.Status)
		set(query, "source", params.Source)
		set(query, "company_id", params.CompanyID)
		set(query, "block_id", params.BlockID)
	}
	return query
}

// GetCsvForHotel: Get the reservations of a hotel as CSV.
//
// One file with all items of `listHotelReservations`, and a row for each.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *ReservationsAPI) GetCsvForHotel(ctx context.Context, hotelID string, params *GetHotelReservationsCsvParams, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/reservations.csv", hotelID),
		query:  params.query(),
	}, options)
}

// ImportReservationsParams are the parameters of Reservations.ImportAll.
type ImportReservationsParams struct {
	// If true, nothing changes: the response is the result that the import would have
	DryRun *bool
}

func (params *ImportReservationsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "dry_run", params.DryRun)
	}
	return query
}

// ImportAll: Import reservations.
//
// For managers. Takes the export of a portal or of another program, or a file with the columns `reference`,
// `check_in`, `check_out`, `room_type`, `adults`, `total` and `status`, and optionally `children`, `name`,
// `email`, `phone`, `country`, `paid`, `source`, `room` and `company`. Rows with one reference are the rooms of
// one reservation. Headings and values are recognised where they have one meaning, and listed in `guesses`; the
// others are `errors` with `settled_by`. Read `warnings` and `unread_columns` of a dry run first.
//
// No mail is sent and nothing is charged. A file with an error changes nothing, and neither does a second run.
// Naming a company also needs `reservations:read`.
//
// Scope: `imports:write` or `hotel:manage`.
func (group *ReservationsAPI) ImportAll(ctx context.Context, hotelID string, body *ReservationImport, params *ImportReservationsParams, options ...Option) (*ReservationImportResult, error) {
	return send[ReservationImportResult](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/reservations/import", hotelID),
		query:  params.query(),
		body:   optional(body),
		keyed:  true,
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
	// Only if changed at or after this instant. The list is then in the order of the last changes: with `hotel_id`
	// the latest comes last, and without it first. Your own list with a `reference` keeps its order
	UpdatedSince time.Time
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
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List reservations.
//
// Your own reservations, newest first. With `hotel_id`, for staff of the hotel: its confirmed reservations by
// check-in date. A client of one hotel that lacks `reservations:write` can omit `hotel_id`.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *ReservationsAPI) List(ctx context.Context, params *ListReservationsParams, options ...Option) (*ReservationPage, error) {
	return send[ReservationPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reservations"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *ReservationsAPI) ListAll(ctx context.Context, params *ListReservationsParams, options ...Option) *Iterator[Reservation] {
	var next ListReservationsParams
	if params != nil {
		next = *params
	}
	return &Iterator[Reservation]{next: func(cursor string) (*page[Reservation], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Reservation]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ListHotelReservationsParams are the parameters of Reservations.ListForHotel.
type ListHotelReservationsParams struct {
	// The dates that `from` and `to` apply to: the arrival (the default), any night of the stay, or the day of the
	// booking
	DateType BookingDateType
	// The first date
	From string
	// The last date, included
	To string
	// Only with this status
	Status ReservationStatus
	// Only from `website`, `front_desk`, `partner`, `channel` or `import`, or from the channel with this name
	Source string
	// Only of this company
	CompanyID string
	// Only pick-ups of this block
	BlockID string
	// Only if changed at or after this instant, in the order of the changes
	UpdatedSince time.Time
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListHotelReservationsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "date_type", params.DateType)
		set(query, "from", params.From)
		set(query, "to", params.To)
		set(query, "status", params.Status)
		set(query, "source", params.Source)
		set(query, "company_id", params.CompanyID)
		set(query, "block_id", params.BlockID)
		set(query, "updated_since", params.UpdatedSince)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListForHotel: List the reservations of a hotel.
//
// All that were confirmed: by check-in date, or with `date_type=booking` in the order of their creation.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *ReservationsAPI) ListForHotel(ctx context.Context, hotelID string, params *ListHotelReservationsParams, options ...Option) (*ReservationPage, error) {
	return send[ReservationPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/reservations", hotelID),
		query:  params.query(),
	}, options)
}

// ListForHotelAll returns what ListForHotel returns, from all pages. Pages are read when they are needed.
func (group *ReservationsAPI) ListForHotelAll(ctx context.Context, hotelID string, params *ListHotelReservationsParams, options ...Option) *Iterator[Reservation] {
	var next ListHotelReservationsParams
	if params != nil {
		next = *params
	}
	return &Iterator[Reservation]{next: func(cursor string) (*page[Reservation], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListForHotel(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Reservation]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ListReservationHistoryParams are the parameters of Reservations.ListHistory.
type ListReservationHistoryParams struct {
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListReservationHistoryParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListHistory: Get the history of a reservation.
//
// For staff: events, who caused them, and colleagues' notes and emails, in chronological order.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *ReservationsAPI) ListHistory(ctx context.Context, reservationID string, params *ListReservationHistoryParams, options ...Option) (*HistoryEntryPage, error) {
	return send[HistoryEntryPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reservations/{reservation_id}/history", reservationID),
		query:  params.query(),
	}, options)
}

// ListHistoryAll returns what ListHistory returns, from all pages. Pages are read when they are needed.
func (group *ReservationsAPI) ListHistoryAll(ctx context.Context, reservationID string, params *ListReservationHistoryParams, options ...Option) *Iterator[HistoryEntry] {
	var next ListReservationHistoryParams
	if params != nil {
		next = *params
	}
	return &Iterator[HistoryEntry]{next: func(cursor string) (*page[HistoryEntry], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListHistory(ctx, reservationID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[HistoryEntry]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// Reinstate: Reinstate a cancelled reservation.
//
// It is confirmed again on its former terms and prices, until its check-out time and if its rooms are free.
// Restrictions do not apply. Its fee is reversed, its charges and discounts return, credit notes stay, and the
// guest is mailed. Money that has gone back is due again, and is never collected automatically. If the guest or
// a partner has cancelled, the saved card is not charged for the rest either: they get a payment link. A hold,
// and a booking that its portal has cancelled, get 409 `not-reinstatable`. The `reason` is kept as a note for
// staff. Repeating it changes nothing.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *ReservationsAPI) Reinstate(ctx context.Context, reservationID string, body *CorrectionReason, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/reinstate", reservationID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// RevokeLinks: Turn off the guest's links.
//
// Links and QR codes from all earlier mails and documents stop working. The next mail to the guest contains a
// new link. For the owner and staff.
//
// Scope: `reservations:write` or `desk:write` or `hotel:manage`.
func (group *ReservationsAPI) RevokeLinks(ctx context.Context, reservationID string, options ...Option) error {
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
// Scope: `reservations:write` or `desk:write` or `hotel:manage`.
func (group *ReservationsAPI) SendLink(ctx context.Context, reservationID string, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/links", reservationID),
		keyed:  true,
	}, options)
}

// Update: Change guest details or special requests.
//
// A new mail address gets a new secret link by mail, and the link that the old mailbox has stops working.
//
// Scope: `reservations:write` or `desk:write` or `hotel:manage`.
func (group *ReservationsAPI) Update(ctx context.Context, reservationID string, body *ReservationUpdate, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPatch,
		path:   expand("/v1/reservations/{reservation_id}", reservationID),
		body:   optional(body),
	}, options)
}

// WithdrawChange: Give up a change that is not paid.
//
// The rooms of the new stay are released, and the reservation stays as it was. Does nothing if no change waits
// for a payment.
//
// Scope: `reservations:write` or `desk:write` or `hotel:manage`.
func (group *ReservationsAPI) WithdrawChange(ctx context.Context, reservationID string, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/reservations/{reservation_id}/change", reservationID),
	}, options)
}

// ReviewsAPI has the operations of this group.
type ReviewsAPI struct{ client *Client }

// Answer: Answer a review.
//
// The answer of the hotel is shown below the review, and replaces an earlier one. For staff of the hotel.
//
// Scope: `hotel:write` or `cluster:manage` or `hotel:manage`.
func (group *ReviewsAPI) Answer(ctx context.Context, reviewID string, body *ReviewAnswerUpdate, options ...Option) (*Review, error) {
	return send[Review](ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/reviews/{review_id}/answer", reviewID),
		body:   optional(body),
	}, options)
}

// GetForReservation: Get the review of a stay.
//
// The response says whether it is published. 404 if the stay has no review; a new one can take a second to
// appear.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *ReviewsAPI) GetForReservation(ctx context.Context, reservationID string, options ...Option) (*Review, error) {
	return send[Review](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reservations/{reservation_id}/review", reservationID),
	}, options)
}

// ListReviewsParams are the parameters of Reviews.List.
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

// List: List the reviews of a hotel.
//
// Published reviews, the latest first. The hotel's `rating` is their mean as soon as there are three; until then
// it is the rating with which the hotel was imported.
func (group *ReviewsAPI) List(ctx context.Context, hotelID string, params *ListReviewsParams, options ...Option) (*ReviewPage, error) {
	return send[ReviewPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/reviews", hotelID),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *ReviewsAPI) ListAll(ctx context.Context, hotelID string, params *ListReviewsParams, options ...Option) *Iterator[Review] {
	var next ListReviewsParams
	if params != nil {
		next = *params
	}
	return &Iterator[Review]{next: func(cursor string) (*page[Review], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Review]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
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
// Scope: `hotel:read` or `cluster:manage` or `hotel:write` or `connections:write` or `exports:read` or
// `hotel:manage`.
func (group *ReviewsAPI) ListPending(ctx context.Context, params *ListPendingReviewsParams, options ...Option) (*ReviewPage, error) {
	return send[ReviewPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reviews/pending"),
		query:  params.query(),
	}, options)
}

// ListPendingAll returns what ListPending returns, from all pages. Pages are read when they are needed.
func (group *ReviewsAPI) ListPendingAll(ctx context.Context, params *ListPendingReviewsParams, options ...Option) *Iterator[Review] {
	var next ListPendingReviewsParams
	if params != nil {
		next = *params
	}
	return &Iterator[Review]{next: func(cursor string) (*page[Review], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListPending(ctx, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Review]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// Publish: Publish a review.
//
// It counts for the rating of the hotel from then on. For operators and staff of all hotels.
//
// Scope: `hotel:write` or `cluster:manage` or `hotel:manage`.
func (group *ReviewsAPI) Publish(ctx context.Context, reviewID string, options ...Option) (*Review, error) {
	return send[Review](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reviews/{review_id}/publish", reviewID),
		keyed:  true,
	}, options)
}

// Reject: Reject a review.
//
// It is not shown, also if it was published before. For operators and staff of all hotels.
//
// Scope: `hotel:write` or `cluster:manage` or `hotel:manage`.
func (group *ReviewsAPI) Reject(ctx context.Context, reviewID string, body *ReviewReject, options ...Option) (*Review, error) {
	return send[Review](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reviews/{review_id}/reject", reviewID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// RemoveAnswer: Remove the answer to a review.
//
// The review stays on the hotel's page.
//
// Scope: `hotel:write` or `cluster:manage` or `hotel:manage`.
func (group *ReviewsAPI) RemoveAnswer(ctx context.Context, reviewID string, options ...Option) (*Review, error) {
	return send[Review](ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/reviews/{review_id}/answer", reviewID),
	}, options)
}

// SetForReservation: Review a stay.
//
// Once for each stay, from the check-out on. The review is published after an operator's decision. Repeating the
// same request changes nothing; another review is refused with 409.
//
// Scope: `reservations:write`.
func (group *ReviewsAPI) SetForReservation(ctx context.Context, reservationID string, body *ReviewCreate, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/reservations/{reservation_id}/review", reservationID),
		body:   optional(body),
	}, options)
}

// RoomTypesAPI has the operations of this group.
type RoomTypesAPI struct{ client *Client }

// Create: Add a room type.
//
// With its rate plans. The `ETag` is the version of the hotel.
//
// Scope: `hotel:write` or `hotel:manage`.
func (group *RoomTypesAPI) Create(ctx context.Context, hotelID string, body *HotelRoomTypeCreate, options ...Option) (*HotelRoomType, error) {
	return send[HotelRoomType](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/room-types", hotelID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Get: Get a room type.
//
// With its rate plans. The `ETag` is the version of the hotel.
//
// Scope: `hotel:read` or `hotel:write` or `connections:write` or `exports:read` or `hotel:manage`.
func (group *RoomTypesAPI) Get(ctx context.Context, hotelID string, roomTypeID string, options ...Option) (*HotelRoomType, error) {
	return send[HotelRoomType](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/room-types/{room_type_id}", hotelID, roomTypeID),
	}, options)
}

// ListRoomTypesParams are the parameters of RoomTypes.List.
type ListRoomTypesParams struct {
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListRoomTypesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List the room types.
//
// Including those that are off sale.
//
// Scope: `hotel:read` or `hotel:write` or `connections:write` or `exports:read` or `hotel:manage`.
func (group *RoomTypesAPI) List(ctx context.Context, hotelID string, params *ListRoomTypesParams, options ...Option) (*HotelRoomTypePage, error) {
	return send[HotelRoomTypePage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/room-types", hotelID),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *RoomTypesAPI) ListAll(ctx context.Context, hotelID string, params *ListRoomTypesParams, options ...Option) *Iterator[HotelRoomType] {
	var next ListRoomTypesParams
	if params != nil {
		next = *params
	}
	return &Iterator[HotelRoomType]{next: func(cursor string) (*page[HotelRoomType], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[HotelRoomType]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// Update: Change a room type.
//
// A number of rooms below the rooms held or sold on a night is refused; the problem names the night.
//
// Scope: `hotel:write` or `hotel:manage`.
func (group *RoomTypesAPI) Update(ctx context.Context, hotelID string, roomTypeID string, body *HotelRoomTypeUpdate, options ...Option) (*HotelRoomType, error) {
	return send[HotelRoomType](ctx, group.client, call{
		method: http.MethodPatch,
		path:   expand("/v1/hotels/{hotel_id}/room-types/{room_type_id}", hotelID, roomTypeID),
		body:   optional(body),
	}, options)
}

// RoomsAPI has the operations of this group.
type RoomsAPI struct{ client *Client }

// Create: Add a room.
//
// Confirmed stays get rooms automatically. The inventory stays that of the room type, however many rooms have a
// number.
//
// Scope: `hotel:write` or `hotel:manage`.
func (group *RoomsAPI) Create(ctx context.Context, hotelID string, body *RoomCreate, options ...Option) (*Room, error) {
	return send[Room](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/rooms", hotelID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// CreateOutage: Take a room out of order.
//
// Each night takes one room of the inventory, and the room's stays get other rooms. A sold-out night becomes
// overbooked, and its stay waits for a room. 409 `room-taken` if guests are in it or staff has chosen it for a
// stay, while its type has a free room: move them first. The response is the room, whose `outages` have the
// period; its first night identifies it.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *RoomsAPI) CreateOutage(ctx context.Context, hotelID string, roomID string, body *RoomOutageCreate, options ...Option) (*Room, error) {
	return send[Room](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/rooms/{room_id}/outages", hotelID, roomID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Delete: Remove a room.
//
// Its stays get other rooms. 409 `room-taken` while guests are in it, or staff has chosen it for a stay.
//
// Scope: `hotel:write` or `hotel:manage`.
func (group *RoomsAPI) Delete(ctx context.Context, hotelID string, roomID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/hotels/{hotel_id}/rooms/{room_id}", hotelID, roomID),
	}, options)
}

// EndOutage: Return a room to service.
//
// Nights that are over stay out of order. Repeating it changes nothing.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *RoomsAPI) EndOutage(ctx context.Context, hotelID string, roomID string, firstNight string, options ...Option) (*Room, error) {
	return send[Room](ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/hotels/{hotel_id}/rooms/{room_id}/outages/{first_night}", hotelID, roomID, firstNight),
	}, options)
}

// Get: Get a room.
//
// Returns a numbered room with its condition and its periods out of order.
//
// Scope: `rooms:read` or `hotel:write` or `rooms:write` or `desk:write` or `exports:read` or `hotel:manage`.
func (group *RoomsAPI) Get(ctx context.Context, hotelID string, roomID string, options ...Option) (*Room, error) {
	return send[Room](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/rooms/{room_id}", hotelID, roomID),
	}, options)
}

// GetRoomCalendarParams are the parameters of Rooms.GetCalendar.
type GetRoomCalendarParams struct {
	// The feed of the portal that reads it, as in that feed's `calendar_url`
	FeedID string
}

func (params *GetRoomCalendarParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "feed_id", params.FeedID)
	}
	return query
}

// GetCalendar: Get a room's calendar feed.
//
// iCalendar (RFC 5545), for portals: the room's stays, and the nights on which it is out of order or closed by
// another portal, or its type is closed or sold out. It has no data about guests.
func (group *RoomsAPI) GetCalendar(ctx context.Context, hotelID string, roomID string, params *GetRoomCalendarParams, options ...Option) ([]byte, error) {
	return sendForBytes(ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/rooms/{room_id}/calendar.ics", hotelID, roomID),
		query:  params.query(),
	}, options)
}

// GetCalendarLink: Get the address of a room's calendar feed.
//
// It has the nights on which the room is taken. Keep it secret: it needs no access token.
//
// Scope: `feeds:read` or `feeds:write` or `hotel:manage`.
func (group *RoomsAPI) GetCalendarLink(ctx context.Context, hotelID string, roomID string, options ...Option) (*RoomCalendarLink, error) {
	return send[RoomCalendarLink](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/rooms/{room_id}/calendar-link", hotelID, roomID),
	}, options)
}

// ListRoomsParams are the parameters of Rooms.List.
type ListRoomsParams struct {
	// Only if changed at or after this instant, or dirty from a night since its condition was set. Arrivals and
	// departures do not count
	UpdatedSince time.Time
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListRoomsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "updated_since", params.UpdatedSince)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List the rooms.
//
// By number, with their condition and today's arrivals and departures: the cleaning list. It has no data about
// guests, and all staff can read it.
//
// Scope: `rooms:read` or `hotel:write` or `rooms:write` or `desk:write` or `exports:read` or `hotel:manage`.
func (group *RoomsAPI) List(ctx context.Context, hotelID string, params *ListRoomsParams, options ...Option) (*RoomPage, error) {
	return send[RoomPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/rooms", hotelID),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *RoomsAPI) ListAll(ctx context.Context, hotelID string, params *ListRoomsParams, options ...Option) *Iterator[Room] {
	var next ListRoomsParams
	if params != nil {
		next = *params
	}
	return &Iterator[Room]{next: func(cursor string) (*page[Room], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Room]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ReplaceCalendarLink: Replace the address of a room's calendar feed.
//
// The earlier address stops working, and so does the earlier `calendar_url` of each of its feeds.
//
// Scope: `feeds:write` or `hotel:manage`.
func (group *RoomsAPI) ReplaceCalendarLink(ctx context.Context, hotelID string, roomID string, options ...Option) (*RoomCalendarLink, error) {
	return send[RoomCalendarLink](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/rooms/{room_id}/calendar-link", hotelID, roomID),
		keyed:  true,
	}, options)
}

// SetCondition: Set the condition of a room.
//
// For housekeepers, receptionists and managers.
//
// Scope: `rooms:write` or `hotel:manage`.
func (group *RoomsAPI) SetCondition(ctx context.Context, hotelID string, roomID string, body *RoomConditionUpdate, options ...Option) (*Room, error) {
	return send[Room](ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/hotels/{hotel_id}/rooms/{room_id}/condition", hotelID, roomID),
		body:   optional(body),
	}, options)
}

// Update: Change a room.
//
// Its type can change under the same conditions under which it can be removed.
//
// Scope: `hotel:write` or `hotel:manage`.
func (group *RoomsAPI) Update(ctx context.Context, hotelID string, roomID string, body *RoomUpdate, options ...Option) (*Room, error) {
	return send[Room](ctx, group.client, call{
		method: http.MethodPatch,
		path:   expand("/v1/hotels/{hotel_id}/rooms/{room_id}", hotelID, roomID),
		body:   optional(body),
	}, options)
}

// SalesAPI has the operations of this group.
type SalesAPI struct{ client *Client }

// Create: Record a sale without a booking.
//
// It is charged and paid in one step, and counts on the present business day. Cash is rounded to the hotel's
// `cash_step_amount`, and goes into the cash book. Send an `Idempotency-Key`, so that a retry makes no second
// sale.
//
// Scope: `billing:write` or `hotel:manage`.
func (group *SalesAPI) Create(ctx context.Context, hotelID string, body *SaleCreate, options ...Option) (*Sale, error) {
	return send[Sale](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/sales", hotelID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Get: Get a sale without a booking.
//
// With its lines and taxes, from which a till can print a receipt.
//
// Scope: `payments:read` or `billing:write` or `refunds:write` or `books:read` or `hotel:manage`.
func (group *SalesAPI) Get(ctx context.Context, hotelID string, saleNumber int32, options ...Option) (*Sale, error) {
	return send[Sale](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/sales/{sale_number}", hotelID, saleNumber),
	}, options)
}

// ListSalesParams are the parameters of Sales.List.
type ListSalesParams struct {
	// Only if made or reversed at or after this instant, in the order of the changes
	UpdatedSince time.Time
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListSalesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "updated_since", params.UpdatedSince)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List the sales without a booking.
//
// The latest first, including those that were reversed.
//
// Scope: `payments:read` or `billing:write` or `refunds:write` or `books:read` or `hotel:manage`.
func (group *SalesAPI) List(ctx context.Context, hotelID string, params *ListSalesParams, options ...Option) (*SalePage, error) {
	return send[SalePage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/sales", hotelID),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *SalesAPI) ListAll(ctx context.Context, hotelID string, params *ListSalesParams, options ...Option) *Iterator[Sale] {
	var next ListSalesParams
	if params != nil {
		next = *params
	}
	return &Iterator[Sale]{next: func(cursor string) (*page[Sale], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Sale]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// Reverse: Reverse a sale without a booking.
//
// Takes back all its lines and its payment on the present business day. Staff returns any money by hand.
// Repeating it changes nothing.
//
// Scope: `refunds:write` or `hotel:manage`.
func (group *SalesAPI) Reverse(ctx context.Context, hotelID string, saleNumber int32, body *SaleReverse, options ...Option) (*Sale, error) {
	return send[Sale](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/sales/{sale_number}/reverse", hotelID, saleNumber),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// SearchAPI has the operations of this group.
type SearchAPI struct{ client *Client }

// GetHotelProfile: Get a hotel.
//
// Returns a hotel with its room types and rate plans. Prices for dates are part of offers.
func (group *SearchAPI) GetHotelProfile(ctx context.Context, hotelID string, options ...Option) (*HotelProfile, error) {
	return send[HotelProfile](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/search/hotels/{hotel_id}", hotelID),
	}, options)
}

// SearchHotelsParams are the parameters of Search.ListHotels.
type SearchHotelsParams struct {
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
	// The number of guests in all rooms, with the children; at least one for each room. If omitted, two, or one for
	// each room if there are more rooms.
	Guests int32
	// In place of `guests`: the number of adults, to which the `children` are added.
	Adults int32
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

func (params *SearchHotelsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "city", params.City)
		set(query, "near", params.Near)
		set(query, "radius_km", params.RadiusKm)
		set(query, "check_in", params.CheckIn)
		set(query, "check_out", params.CheckOut)
		set(query, "guests", params.Guests)
		set(query, "adults", params.Adults)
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

// ListHotels: List hotels of a place.
//
// With dates, returns the hotels that have available rooms, each with its cheapest offer. The total includes all
// mandatory taxes except `taxes_at_hotel`, and equals the total of the offer. Without dates, returns all hotels
// with their lowest price of a night. In a region or around a point, at most 5,000 hotels are considered: the
// best rated or the nearest ones.
func (group *SearchAPI) ListHotels(ctx context.Context, params *SearchHotelsParams, options ...Option) (*HotelList, error) {
	return send[HotelList](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/search/hotels"),
		query:  params.query(),
	}, options)
}

// ListHotelsAll returns what ListHotels returns, from all pages. Pages are read when they are needed.
func (group *SearchAPI) ListHotelsAll(ctx context.Context, params *SearchHotelsParams, options ...Option) *Iterator[HotelItem] {
	var next SearchHotelsParams
	if params != nil {
		next = *params
	}
	return &Iterator[HotelItem]{next: func(cursor string) (*page[HotelItem], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListHotels(ctx, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[HotelItem]{items: result.Items, cursor: result.NextCursor}, nil
	}}
}

// SecurityLogAPI has the operations of this group.
type SecurityLogAPI struct{ client *Client }

// ListSecurityEntriesParams are the parameters of SecurityLog.List.
type ListSecurityEntriesParams struct {
	// Only entries of this kind
	Kind string
	// Only actions of this user, OAuth client or service
	Actor string
	// Only entries about this account
	UserID string
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListSecurityEntriesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "kind", params.Kind)
		set(query, "actor", params.Actor)
		set(query, "user_id", params.UserID)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: Get the security log.
//
// Sign-ins and their failures, changes of credentials, roles and clients, consents, exports, erasures, refunds
// and charges of saved cards, newest first. Entries are kept for a year, and at most 100,000 of each kind.
//
// Scope: `cluster:manage`.
func (group *SecurityLogAPI) List(ctx context.Context, params *ListSecurityEntriesParams, options ...Option) (*SecurityEntryPage, error) {
	return send[SecurityEntryPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/security-log"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *SecurityLogAPI) ListAll(ctx context.Context, params *ListSecurityEntriesParams, options ...Option) *Iterator[SecurityEntry] {
	var next ListSecurityEntriesParams
	if params != nil {
		next = *params
	}
	return &Iterator[SecurityEntry]{next: func(cursor string) (*page[SecurityEntry], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[SecurityEntry]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ListHotelSecurityEntriesParams are the parameters of SecurityLog.ListForHotel.
type ListHotelSecurityEntriesParams struct {
	// Only entries of this kind
	Kind string
	// Only actions of this user, OAuth client or service
	Actor string
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListHotelSecurityEntriesParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "kind", params.Kind)
		set(query, "actor", params.Actor)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// ListForHotel: Get the security log of a hotel.
//
// The entries that name it, newest first: money that went out, lowered prices, roles, exports, and reads of many
// guests' data. `getStaff` has the names of the actors.
//
// Scope: `staff:read` or `staff:write`.
func (group *SecurityLogAPI) ListForHotel(ctx context.Context, hotelID string, params *ListHotelSecurityEntriesParams, options ...Option) (*SecurityEntryPage, error) {
	return send[SecurityEntryPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/security-log", hotelID),
		query:  params.query(),
	}, options)
}

// ListForHotelAll returns what ListForHotel returns, from all pages. Pages are read when they are needed.
func (group *SecurityLogAPI) ListForHotelAll(ctx context.Context, hotelID string, params *ListHotelSecurityEntriesParams, options ...Option) *Iterator[SecurityEntry] {
	var next ListHotelSecurityEntriesParams
	if params != nil {
		next = *params
	}
	return &Iterator[SecurityEntry]{next: func(cursor string) (*page[SecurityEntry], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListForHotel(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[SecurityEntry]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// SessionsAPI has the operations of this group.
type SessionsAPI struct{ client *Client }

// End: Sign out of one session.
//
// Its tokens become invalid within seconds.
//
// Scope: `profile`.
func (group *SessionsAPI) End(ctx context.Context, sessionID string, options ...Option) error {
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
func (group *SessionsAPI) EndAll(ctx context.Context, params *EndSessionsParams, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/sessions"),
		query:  params.query(),
	}, options)
}

// ListSessionsParams are the parameters of Sessions.List.
type ListSessionsParams struct {
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListSessionsParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List your sessions.
//
// Browsers that are signed in, and apps that have access, the latest first. A user has at most 50.
//
// Scope: `profile`.
func (group *SessionsAPI) List(ctx context.Context, params *ListSessionsParams, options ...Option) (*SessionPage, error) {
	return send[SessionPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/sessions"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *SessionsAPI) ListAll(ctx context.Context, params *ListSessionsParams, options ...Option) *Iterator[Session] {
	var next ListSessionsParams
	if params != nil {
		next = *params
	}
	return &Iterator[Session]{next: func(cursor string) (*page[Session], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[Session]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// SigningKeysAPI has the operations of this group.
type SigningKeysAPI struct{ client *Client }

// ListSigningKeysParams are the parameters of SigningKeys.List.
type ListSigningKeysParams struct {
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListSigningKeysParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List signing keys.
//
// All keys whose tokens are accepted: those of access tokens first, oldest first. The keys themselves are at
// `GET /oauth/keys`.
//
// Scope: `cluster:read` or `cluster:manage`.
func (group *SigningKeysAPI) List(ctx context.Context, params *ListSigningKeysParams, options ...Option) (*SigningKeyPage, error) {
	return send[SigningKeyPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/keys"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *SigningKeysAPI) ListAll(ctx context.Context, params *ListSigningKeysParams, options ...Option) *Iterator[SigningKey] {
	var next ListSigningKeysParams
	if params != nil {
		next = *params
	}
	return &Iterator[SigningKey]{next: func(cursor string) (*page[SigningKey], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[SigningKey]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// Rotate: Rotate signing keys.
//
// Generates a key for access tokens and one for ID tokens. They are announced at once and sign after a minute;
// the keys before them are then retired, and tokens that these signed stay valid until they expire. Nobody is
// signed out. While a key is announced, the request has no effect. Keys also rotate by themselves, every 30
// days.
//
// Scope: `cluster:manage`.
func (group *SigningKeysAPI) Rotate(ctx context.Context, options ...Option) (*SigningKeyPage, error) {
	return send[SigningKeyPage](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/keys"),
		keyed:  true,
	}, options)
}

// Withdraw: Withdraw a signing key.
//
// For a key that may be known to others: tokens that it signed become invalid within seconds, and clients must
// sign in again. The only active key cannot be withdrawn: rotate keys first, and wait until the new one is
// active.
//
// Scope: `cluster:manage`.
func (group *SigningKeysAPI) Withdraw(ctx context.Context, keyID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/keys/{key_id}", keyID),
	}, options)
}

// StaffAPI has the operations of this group.
type StaffAPI struct{ client *Client }

// Get: Get the staff of a hotel.
//
// For managers of the hotel and administrators.
//
// Scope: `staff:read` or `staff:write`.
func (group *StaffAPI) Get(ctx context.Context, hotelID string, options ...Option) (*Staff, error) {
	return send[Staff](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/staff", hotelID),
	}, options)
}

// GetInvitation: Get an invitation.
//
// It is not found once it is accepted, revoked or expired.
//
// Scope: `staff:read` or `staff:write`.
func (group *StaffAPI) GetInvitation(ctx context.Context, hotelID string, email string, options ...Option) (*Invitation, error) {
	return send[Invitation](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/invitations/{email}", hotelID, email),
	}, options)
}

// Invite: Invite somebody to the staff of a hotel.
//
// By mail. The invitation is valid for 14 days; whoever accepts it gets the role. Its address identifies it.
//
// Scope: `staff:write`.
func (group *StaffAPI) Invite(ctx context.Context, hotelID string, body *InvitationCreate, options ...Option) (*Invitation, error) {
	return send[Invitation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/hotels/{hotel_id}/invitations", hotelID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// RemoveMember: Remove a member of staff.
//
// The user is signed out, and the clients that they have made are revoked, unless somebody has taken them over.
// If the hotel's `email` is theirs, it is removed. Nobody can remove themselves: 409 `own-role`.
//
// Scope: `staff:write`.
func (group *StaffAPI) RemoveMember(ctx context.Context, hotelID string, userID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/hotels/{hotel_id}/staff/{user_id}", hotelID, userID),
	}, options)
}

// RevokeInvitation: Take back an invitation.
//
// Without effect if there is none.
//
// Scope: `staff:write`.
func (group *StaffAPI) RevokeInvitation(ctx context.Context, hotelID string, email string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/hotels/{hotel_id}/invitations/{email}", hotelID, email),
	}, options)
}

// SetName: Set the name of a colleague.
//
// All postings of this user at the hotel show it. It begins as the name of the account, does not follow changes
// of the account, and is kept for as long as invoices are. The user can be one of another server, whose postings
// were imported. A name that a colleague has gets a number, as in `Ada King(2)`.
//
// Scope: `staff:write`.
func (group *StaffAPI) SetName(ctx context.Context, hotelID string, userID string, body *StaffNameCreate, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/hotels/{hotel_id}/staff/{user_id}/name", hotelID, userID),
		body:   optional(body),
	}, options)
}

// UpdateMember: Change the role of a member of staff.
//
// The user is signed out, so that new access tokens have the new role. Nobody can change their own: 409
// `own-role`.
//
// Scope: `staff:write`.
func (group *StaffAPI) UpdateMember(ctx context.Context, hotelID string, userID string, body *StaffMemberUpdate, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPatch,
		path:   expand("/v1/hotels/{hotel_id}/staff/{user_id}", hotelID, userID),
		body:   optional(body),
	}, options)
}

// StaysAPI has the operations of this group.
type StaysAPI struct{ client *Client }

// Add: Add rooms.
//
// For staff: adds rooms of any type and dates to a reservation that is confirmed or checked in. They have the
// price and the terms of their offer, and are the last of `stays`; the other rooms stay as they are. No payment
// is awaited. A reservation has up to 50 rooms within 60 nights (422). 409 `sold-out`, `stop-sell` or
// `stay-restricted`, 410 `offer-expired`. Repeating it adds nothing, unless `If-Match` has the present version.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *StaysAPI) Add(ctx context.Context, reservationID string, body *ReservationStaysCreate, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/stays", reservationID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// AssignRoom: Put a stay into a room.
//
// The stay is then locked there. 409 `room-taken` with the `night` if another stay has the room or it is out of
// order; 409 `sold-out` if the room type of an upgrade has no room left.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *StaysAPI) AssignRoom(ctx context.Context, reservationID string, stayID string, body *RoomAssignment, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/reservations/{reservation_id}/stays/{stay_id}/room", reservationID, stayID),
		body:   optional(body),
	}, options)
}

// CancelStayParams are the parameters of Stays.Cancel.
type CancelStayParams struct {
	// If true, nothing changes: the response shows the cost
	DryRun *bool
}

func (params *CancelStayParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "dry_run", params.DryRun)
	}
	return query
}

// Cancel: Cancel one room.
//
// The other rooms stay as they are, and extras for each person follow the guests who are left. `change` in the
// response shows the fee and the refund; with `dry_run` nothing else happens. The last room cannot be cancelled
// alone (422): cancel the reservation. Repeating it changes nothing.
//
// Scope: `reservations:write` or `desk:write` or `hotel:manage`.
func (group *StaysAPI) Cancel(ctx context.Context, reservationID string, stayID string, body *StayCancel, params *CancelStayParams, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/stays/{stay_id}/cancel", reservationID, stayID),
		query:  params.query(),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// CheckIn: Check one room in.
//
// Like `checkIn`, and the other rooms stay as they are. 409 `wrong-status` with the `stay_status` if the room is
// not expected.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *StaysAPI) CheckIn(ctx context.Context, reservationID string, stayID string, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/stays/{stay_id}/check-in", reservationID, stayID),
		keyed:  true,
	}, options)
}

// CheckOutStayParams are the parameters of Stays.CheckOut.
type CheckOutStayParams struct {
	// If true, nothing changes: the response shows the reservation as it would be
	DryRun *bool
}

func (params *CheckOutStayParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "dry_run", params.DryRun)
	}
	return query
}

// CheckOut: Check one room out.
//
// Like `checkOut`, and the other rooms stay as they are. An early departure releases the nights of this room,
// and has the fee of its own cancellation policy.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *StaysAPI) CheckOut(ctx context.Context, reservationID string, stayID string, body *ReservationCheckOut, params *CheckOutStayParams, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/stays/{stay_id}/check-out", reservationID, stayID),
		query:  params.query(),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// GetRegistration: Get the registration form of a stay.
//
// 404 until the guest has checked in online or staff has entered it, and after its retention. The `ETag` is the
// version of the reservation. Without a recent sign-in, a person gets masked numbers of documents.
//
// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
// `hotel:manage`.
func (group *StaysAPI) GetRegistration(ctx context.Context, reservationID string, stayID string, options ...Option) (*RegistrationForm, error) {
	return send[RegistrationForm](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/reservations/{reservation_id}/stays/{stay_id}/registration", reservationID, stayID),
	}, options)
}

// ListStaysParams are the parameters of Stays.List.
type ListStaysParams struct {
	// The status; by default `in_house`
	Status StayStatus
	// Only in the room with this number on its door. Case is ignored.
	RoomNumber string
	// Only with this date of departure, for the statuses `in_house` and `departed`. By default all that are in house
	// are listed, or those that have departed on the hotel's business date.
	CheckOut string
	// Only with this check-in date, for the other statuses. By default the hotel's business date.
	CheckIn string
	// The maximum number of items of the page. If omitted, the page has all items.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListStaysParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "status", params.Status)
		set(query, "room_number", params.RoomNumber)
		set(query, "check_out", params.CheckOut)
		set(query, "check_in", params.CheckIn)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List stays by status and room.
//
// One item for each room. A [till](/docs/guides/tills) finds the guest of a room with it, and charges the stay
// by its `id` and `reservation_id`. With `folio:write` alone, only stays that are in house can be listed,
// without their dates and amounts.
//
// Scope: `folio:write` or `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or
// `exports:read` or `hotel:manage`.
func (group *StaysAPI) List(ctx context.Context, hotelID string, params *ListStaysParams, options ...Option) (*HotelStayPage, error) {
	return send[HotelStayPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/stays", hotelID),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *StaysAPI) ListAll(ctx context.Context, hotelID string, params *ListStaysParams, options ...Option) *Iterator[HotelStay] {
	var next ListStaysParams
	if params != nil {
		next = *params
	}
	return &Iterator[HotelStay]{next: func(cursor string) (*page[HotelStay], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, hotelID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[HotelStay]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// NoShow: Mark one room as a no-show.
//
// Like `noShow`, and the other rooms stay as they are. It has the fee of its own cancellation policy.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *StaysAPI) NoShow(ctx context.Context, reservationID string, stayID string, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/stays/{stay_id}/no-show", reservationID, stayID),
		keyed:  true,
	}, options)
}

// Reinstate: Reinstate one cancelled room.
//
// Like `reinstateReservation`, for a room that `cancelStay` has cancelled. Repeating it changes nothing.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *StaysAPI) Reinstate(ctx context.Context, reservationID string, stayID string, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/stays/{stay_id}/reinstate", reservationID, stayID),
		keyed:  true,
	}, options)
}

// ReleaseRoom: Release the room of a stay.
//
// Before check-in. The stay gets its room automatically again, and an upgrade ends.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *StaysAPI) ReleaseRoom(ctx context.Context, reservationID string, stayID string, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/reservations/{reservation_id}/stays/{stay_id}/room", reservationID, stayID),
	}, options)
}

// SetRegistration: Fill in the registration form of a stay.
//
// Enters the people of one room into the guest register, in place of earlier ones. The guest can from the
// confirmation until the room is checked in, and staff also later.
//
// Scope: `reservations:write` or `desk:write` or `hotel:manage`.
func (group *StaysAPI) SetRegistration(ctx context.Context, reservationID string, stayID string, body *RegistrationForm, options ...Option) (*RegistrationForm, error) {
	return send[RegistrationForm](ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/reservations/{reservation_id}/stays/{stay_id}/registration", reservationID, stayID),
		body:   optional(body),
	}, options)
}

// SwapRooms: Swap the rooms of two stays.
//
// Both move or neither, each as with `assignRoom`, so no spare room is needed. The response, `If-Match` and
// `ETag` are those of the reservation in the path.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *StaysAPI) SwapRooms(ctx context.Context, reservationID string, stayID string, body *RoomSwap, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/reservations/{reservation_id}/stays/{stay_id}/swap-rooms", reservationID, stayID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// UndoCheckIn: Undo the check-in of one room.
//
// Like `undoCheckIn`: the room is expected again.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *StaysAPI) UndoCheckIn(ctx context.Context, reservationID string, stayID string, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/reservations/{reservation_id}/stays/{stay_id}/check-in", reservationID, stayID),
	}, options)
}

// UndoCheckOut: Undo the check-out of one room.
//
// Like `undoCheckOut`. Rooms that were checked out together return together if that has changed a charge of the
// whole booking, such as a discount.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *StaysAPI) UndoCheckOut(ctx context.Context, reservationID string, stayID string, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/reservations/{reservation_id}/stays/{stay_id}/check-out", reservationID, stayID),
	}, options)
}

// UndoNoShow: Undo the no-show of one room.
//
// Like `undoNoShow`. Rooms that were marked together return together if that has changed a charge of the whole
// booking, such as a discount.
//
// Scope: `desk:write` or `hotel:manage`.
func (group *StaysAPI) UndoNoShow(ctx context.Context, reservationID string, stayID string, options ...Option) (*Reservation, error) {
	return send[Reservation](ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/reservations/{reservation_id}/stays/{stay_id}/no-show", reservationID, stayID),
	}, options)
}

// StripeAccountsAPI has the operations of this group.
type StripeAccountsAPI struct{ client *Client }

// Get: Get a hotel's Stripe account.
//
// With the address of its webhook and the state of its reconciliation. Secrets are never returned.
//
// Scope: `bank_details:write`.
func (group *StripeAccountsAPI) Get(ctx context.Context, hotelID string, options ...Option) (*StripeAccounts, error) {
	return send[StripeAccounts](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/hotels/{hotel_id}/stripe-account", hotelID),
	}, options)
}

// Remove: Remove a hotel's Stripe account.
//
// New card payments go to the server's account again. The keys are kept for the refunds and saved cards of
// earlier payments.
//
// Scope: `bank_details:write`.
func (group *StripeAccountsAPI) Remove(ctx context.Context, hotelID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/hotels/{hotel_id}/stripe-account", hotelID),
	}, options)
}

// Set: Set a hotel's Stripe account.
//
// New card payments of the hotel then go to this account in place of the server's. The keys are tried at Stripe,
// and must be of the server's mode. New keys of the same account replace the old ones. Then add an endpoint at
// Stripe with the `webhook_url` of the response, and send its `webhook_secret` alone.
//
// Scope: `bank_details:write`.
func (group *StripeAccountsAPI) Set(ctx context.Context, hotelID string, body *StripeAccountUpdate, options ...Option) (*StripeAccounts, error) {
	return send[StripeAccounts](ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/hotels/{hotel_id}/stripe-account", hotelID),
		body:   optional(body),
	}, options)
}

// TemplatesAPI has the operations of this group.
type TemplatesAPI struct{ client *Client }

// Delete: Delete a template.
//
// An overridden built-in template is restored. A built-in template itself cannot be deleted (409).
//
// Scope: `templates:manage`.
func (group *TemplatesAPI) Delete(ctx context.Context, name string, options ...Option) error {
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
func (group *TemplatesAPI) Get(ctx context.Context, name string, options ...Option) (*Template, error) {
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
func (group *TemplatesAPI) List(ctx context.Context, params *ListTemplatesParams, options ...Option) (*TemplateSummaryPage, error) {
	return send[TemplateSummaryPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/templates"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *TemplatesAPI) ListAll(ctx context.Context, params *ListTemplatesParams, options ...Option) *Iterator[TemplateSummary] {
	var next ListTemplatesParams
	if params != nil {
		next = *params
	}
	return &Iterator[TemplateSummary]{next: func(cursor string) (*page[TemplateSummary], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[TemplateSummary]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// Put: Store a template.
//
// Creates or replaces the template. A built-in template is overridden until the stored one is deleted. Its
// replacement is rendered with sample data first, and refused if that fails. If it fails later with the data of
// a booking, that document is made with the built-in template, and the server logs a warning.
//
// Scope: `templates:manage`.
func (group *TemplatesAPI) Put(ctx context.Context, name string, body *TemplateCreate, options ...Option) (*Template, error) {
	return send[Template](ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/templates/{name}", name),
		body:   optional(body),
	}, options)
}

// TestClocksAPI has the operations of this group.
type TestClocksAPI struct{ client *Client }

// Advance: Advance a test clock.
//
// Everything due by then happens in order, each at its time: holds expire, and refunds of no-shows are sent. The
// response follows when this is done.
//
// Scope: `hotel:write` or `hotel:manage`.
func (group *TestClocksAPI) Advance(ctx context.Context, hotelID string, body *TestClockAdvance, options ...Option) (*TestClock, error) {
	return send[TestClock](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/test-clocks/{hotel_id}/advance", hotelID),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Create: Create a test clock.
//
// From then on the hotel has a time of its own. Its offers, holds, cancellation deadlines, rules of the front
// desk, mails and events follow it; other hotels, payments and tokens do not. 409 `sandbox-only` unless the bank
// is the sandbox bank, `test-clock-exists` if the hotel has one.
//
// Scope: `hotel:write` or `hotel:manage`.
func (group *TestClocksAPI) Create(ctx context.Context, body *TestClockCreate, options ...Option) (*TestClock, error) {
	return send[TestClock](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/test-clocks"),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Delete: Delete a test clock.
//
// The hotel is back at the server's time. Its open holds expire, and refunds that are due later are sent now.
// Other reservations stay, with times that may be in the future.
//
// Scope: `hotel:write` or `hotel:manage`.
func (group *TestClocksAPI) Delete(ctx context.Context, hotelID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/test-clocks/{hotel_id}", hotelID),
	}, options)
}

// Get: Get the test clock of a hotel.
//
// Returns the present time at the hotel.
//
// Scope: `hotel:read` or `hotel:write` or `connections:write` or `exports:read` or `hotel:manage`.
func (group *TestClocksAPI) Get(ctx context.Context, hotelID string, options ...Option) (*TestClock, error) {
	return send[TestClock](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/test-clocks/{hotel_id}", hotelID),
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

// List: List the test clocks of the hotels that you manage.
//
// Sorted by the hotel's id.
//
// Scope: `hotel:read` or `hotel:write` or `connections:write` or `exports:read` or `hotel:manage`.
func (group *TestClocksAPI) List(ctx context.Context, params *ListTestClocksParams, options ...Option) (*TestClockPage, error) {
	return send[TestClockPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/test-clocks"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *TestClocksAPI) ListAll(ctx context.Context, params *ListTestClocksParams, options ...Option) *Iterator[TestClock] {
	var next ListTestClocksParams
	if params != nil {
		next = *params
	}
	return &Iterator[TestClock]{next: func(cursor string) (*page[TestClock], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[TestClock]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// UpgradesAPI has the operations of this group.
type UpgradesAPI struct{ client *Client }

// BeginUpgradeParams are the parameters of Upgrades.Begin.
type BeginUpgradeParams struct {
	// Only check, and return the plan
	DryRun *bool
}

func (params *BeginUpgradeParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "dry_run", params.DryRun)
	}
	return query
}

// Begin: Begin an upgrade.
//
// Checks the cluster, and sets a barrier in each group whose rules change. These groups refuse changes until
// their nodes run the new program. Create a backup first, and restart the nodes once the state is
// `waiting_for_restarts`; `auberge upgrade` guides you through these steps. Repeating the request sets the
// barriers that are missing. A token from `/v1/cluster/token` is accepted.
//
// Scope: `cluster:manage`.
func (group *UpgradesAPI) Begin(ctx context.Context, body *ClusterUpgradeBegin, params *BeginUpgradeParams, options ...Option) (*ClusterUpgradePlan, error) {
	return send[ClusterUpgradePlan](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/cluster/upgrade"),
		query:  params.query(),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// Cancel: Call an upgrade off.
//
// Lifts the barriers, so that the groups continue with the rules that they had. Refused while a node runs the
// new rules, and once a group has activated them. A token from `/v1/cluster/token` is accepted.
//
// Scope: `cluster:manage`.
func (group *UpgradesAPI) Cancel(ctx context.Context, options ...Option) (*ClusterUpgrade, error) {
	return send[ClusterUpgrade](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/cluster/upgrade/cancel"),
		keyed:  true,
	}, options)
}

// Get: Get the state of upgrades.
//
// The rules that the services run, the program of each node, the upgrade in progress, and the last completed
// one.
//
// Scope: `cluster:read` or `cluster:manage`.
func (group *UpgradesAPI) Get(ctx context.Context, options ...Option) (*ClusterUpgrade, error) {
	return send[ClusterUpgrade](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/cluster/upgrade"),
	}, options)
}

// UsersAPI has the operations of this group.
type UsersAPI struct{ client *Client }

// AcceptInvitations: Accept invitations.
//
// For a user with a verified address: accepts all invitations to it. Ends the user's sessions, so that new
// access tokens have the new role. A manager cannot accept another role at that hotel: 409 `own-role`.
//
// Scope: `profile`.
func (group *UsersAPI) AcceptInvitations(ctx context.Context, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/users/me/invitations/accept"),
		keyed:  true,
	}, options)
}

// ChangeEmail: Change your email address.
//
// A link is mailed to the new address, which is the `pending_email` until the link is opened. That ends all
// sessions of the account.
//
// Scope: `profile`.
func (group *UsersAPI) ChangeEmail(ctx context.Context, body *EmailChange, options ...Option) (*User, error) {
	return send[User](ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/users/me/email"),
		body:   optional(body),
	}, options)
}

// ChangePassword: Change your password.
//
// This ends all sessions of the account.
//
// Scope: `profile`.
func (group *UsersAPI) ChangePassword(ctx context.Context, body *PasswordChange, options ...Option) (*User, error) {
	return send[User](ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/users/me/password"),
		body:   optional(body),
	}, options)
}

// CloseMe: Close your account.
//
// Needs the current password, so that nobody can do it with a token alone; without one, set a password with a
// link by mail first. All personal data is removed from the account. Bookings remain valid and keep their guest:
// `erasePersonalData` anonymises them.
//
// Scope: `profile`.
func (group *UsersAPI) CloseMe(ctx context.Context, body *UserClose, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/users/me"),
		body:   optional(body),
	}, options)
}

// ConfirmPasswordReset: Set a new password.
//
// Requires the token of a link from a mail. It works once.
func (group *UsersAPI) ConfirmPasswordReset(ctx context.Context, body *PasswordResetConfirm, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/users/password-reset/confirm"),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// ExportMe: Export your data.
//
// Your account, the reservations that you have made, and their payments and reviews. Once your address is
// verified, also all other reservations with that address. Needs the scopes `reservations:read` and
// `payments:read` as well, and a recent sign-in.
//
// Scope: `profile`.
func (group *UsersAPI) ExportMe(ctx context.Context, options ...Option) (*PrivacyExport, error) {
	return send[PrivacyExport](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/users/me/export"),
	}, options)
}

// Get: Get an account.
//
// For operators, who find its id in the security log. A closed account is not found.
//
// Scope: `cluster:read` or `cluster:manage`.
func (group *UsersAPI) Get(ctx context.Context, userID string, options ...Option) (*User, error) {
	return send[User](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/users/{user_id}", userID),
	}, options)
}

// GetMe: Get your account.
//
// The account of the user who has signed in. Clients that act for themselves have none (403 `not-a-user`).
//
// Scope: `profile`.
func (group *UsersAPI) GetMe(ctx context.Context, options ...Option) (*User, error) {
	return send[User](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/users/me"),
	}, options)
}

// ListUsersParams are the parameters of Users.List.
type ListUsersParams struct {
	// Only if changed at or after this instant. The list is then in the order of the last changes.
	UpdatedSince time.Time
	// The maximum number of items of the page.
	Limit int32
	// The `next_cursor` of the previous page. Valid for the same filters and order only.
	Cursor string
}

func (params *ListUsersParams) query() url.Values {
	query := url.Values{}
	if params != nil {
		set(query, "updated_since", params.UpdatedSince)
		set(query, "limit", params.Limit)
		set(query, "cursor", params.Cursor)
	}
	return query
}

// List: List accounts.
//
// Sorted by email address. More than 20 accounts within an hour need a recent sign-in, and are in the security
// log.
//
// Scope: `cluster:read` or `cluster:manage`.
func (group *UsersAPI) List(ctx context.Context, params *ListUsersParams, options ...Option) (*UserPage, error) {
	return send[UserPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/users"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *UsersAPI) ListAll(ctx context.Context, params *ListUsersParams, options ...Option) *Iterator[User] {
	var next ListUsersParams
	if params != nil {
		next = *params
	}
	return &Iterator[User]{next: func(cursor string) (*page[User], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[User]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// Register: Create an account.
//
// The response does not reveal whether the address has an account. If it has one, its owner is notified by
// email.
func (group *UsersAPI) Register(ctx context.Context, body *UserCreate, options ...Option) (*Registration, error) {
	return send[Registration](ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/users"),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// RequestPasswordReset: Request a password reset.
//
// The response does not reveal whether the address has an account.
func (group *UsersAPI) RequestPasswordReset(ctx context.Context, body *PasswordResetCreate, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/users/password-reset"),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// ResendVerification: Send the verification mail again.
//
// Does nothing if the address is verified, or if a mail was sent recently.
//
// Scope: `profile`.
func (group *UsersAPI) ResendVerification(ctx context.Context, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/users/me/verification"),
		keyed:  true,
	}, options)
}

// ResetSecondFactor: Turn off two-step verification.
//
// For a user who has lost the authenticator app and the recovery codes. Make sure that it is the user who asks.
// The owner of the account is notified by email.
//
// Scope: `cluster:manage`.
func (group *UsersAPI) ResetSecondFactor(ctx context.Context, body *SecondFactorReset, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/users/second-factor-reset"),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// SetRoles: Set roles.
//
// Replaces all roles of an account and notifies its owner by mail. The account's address must be verified,
// unless all roles are taken away.
//
// Scope: `cluster:manage`.
func (group *UsersAPI) SetRoles(ctx context.Context, body *UserRolesUpdate, options ...Option) (*User, error) {
	return send[User](ctx, group.client, call{
		method: http.MethodPut,
		path:   expand("/v1/users/roles"),
		body:   optional(body),
	}, options)
}

// UpdateMe: Change your account.
//
// Its name or its language. `changeEmail` and `changePassword` change the rest.
//
// Scope: `profile`.
func (group *UsersAPI) UpdateMe(ctx context.Context, body *UserUpdate, options ...Option) (*User, error) {
	return send[User](ctx, group.client, call{
		method: http.MethodPatch,
		path:   expand("/v1/users/me"),
		body:   optional(body),
	}, options)
}

// VerifyEmail: Verify an email address.
//
// Requires the token of a link from a mail. It works once.
func (group *UsersAPI) VerifyEmail(ctx context.Context, body *EmailVerify, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodPost,
		path:   expand("/v1/users/verify-email"),
		body:   optional(body),
		keyed:  true,
	}, options)
}

// WebhookEndpointsAPI has the operations of this group.
type WebhookEndpointsAPI struct{ client *Client }

// Create: Create a webhook endpoint.
//
// Events that happen from now on are posted to the URL, as in `GET /v1/events`, with a header
// `Auberge-Signature: t=SECONDS,v1=HEX`: the HMAC-SHA256 of `SECONDS.BODY` under the `secret` of the response.
// Check it, and that the time is recent. Any response with a status of 2xx within 10 seconds accepts the event.
// Otherwise the event is posted again, after growing pauses, for three days; later events of the same object
// wait. Events can come more than once: ignore ids that you have processed. For OAuth clients only, with a token
// of their own.
//
// Scope: `reservations:read` or `payments:read` or `invoices:read` or `hotel:read` or `rates:read` or
// `rooms:read` or `stays:read` or `profile` or `cluster:manage` or `hotel:write` or `rates:write` or
// `rooms:write` or `desk:write` or `billing:write` or `refunds:write` or `books:read` or `channel:write` or
// `connections:write` or `exports:read` or `hotel:manage`.
func (group *WebhookEndpointsAPI) Create(ctx context.Context, body *WebhookEndpointCreate, options ...Option) (*WebhookEndpoint, error) {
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
// Scope: `reservations:read` or `payments:read` or `invoices:read` or `hotel:read` or `rates:read` or
// `rooms:read` or `stays:read` or `profile` or `cluster:manage` or `hotel:write` or `rates:write` or
// `rooms:write` or `desk:write` or `billing:write` or `refunds:write` or `books:read` or `channel:write` or
// `connections:write` or `exports:read` or `hotel:manage`.
func (group *WebhookEndpointsAPI) Delete(ctx context.Context, endpointID string, options ...Option) error {
	return sendForNothing(ctx, group.client, call{
		method: http.MethodDelete,
		path:   expand("/v1/webhook-endpoints/{endpoint_id}", endpointID),
	}, options)
}

// Get: Get a webhook endpoint.
//
// Without its secret, which is only in the responses that create or rotate it.
//
// Scope: `reservations:read` or `payments:read` or `invoices:read` or `hotel:read` or `rates:read` or
// `rooms:read` or `stays:read` or `profile` or `cluster:manage` or `hotel:write` or `rates:write` or
// `rooms:write` or `desk:write` or `billing:write` or `refunds:write` or `books:read` or `channel:write` or
// `connections:write` or `exports:read` or `hotel:manage`.
func (group *WebhookEndpointsAPI) Get(ctx context.Context, endpointID string, options ...Option) (*WebhookEndpoint, error) {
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
// Scope: `reservations:read` or `payments:read` or `invoices:read` or `hotel:read` or `rates:read` or
// `rooms:read` or `stays:read` or `profile` or `cluster:manage` or `hotel:write` or `rates:write` or
// `rooms:write` or `desk:write` or `billing:write` or `refunds:write` or `books:read` or `channel:write` or
// `connections:write` or `exports:read` or `hotel:manage`.
func (group *WebhookEndpointsAPI) List(ctx context.Context, params *ListWebhookEndpointsParams, options ...Option) (*WebhookEndpointPage, error) {
	return send[WebhookEndpointPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/webhook-endpoints"),
		query:  params.query(),
	}, options)
}

// ListAll returns what List returns, from all pages. Pages are read when they are needed.
func (group *WebhookEndpointsAPI) ListAll(ctx context.Context, params *ListWebhookEndpointsParams, options ...Option) *Iterator[WebhookEndpoint] {
	var next ListWebhookEndpointsParams
	if params != nil {
		next = *params
	}
	return &Iterator[WebhookEndpoint]{next: func(cursor string) (*page[WebhookEndpoint], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.List(ctx, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[WebhookEndpoint]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ListWebhookDeliveriesParams are the parameters of WebhookEndpoints.ListDeliveries.
type ListWebhookDeliveriesParams struct {
	// Only with this status.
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
// Scope: `reservations:read` or `payments:read` or `invoices:read` or `hotel:read` or `rates:read` or
// `rooms:read` or `stays:read` or `profile` or `cluster:manage` or `hotel:write` or `rates:write` or
// `rooms:write` or `desk:write` or `billing:write` or `refunds:write` or `books:read` or `channel:write` or
// `connections:write` or `exports:read` or `hotel:manage`.
func (group *WebhookEndpointsAPI) ListDeliveries(ctx context.Context, endpointID string, params *ListWebhookDeliveriesParams, options ...Option) (*WebhookDeliveryPage, error) {
	return send[WebhookDeliveryPage](ctx, group.client, call{
		method: http.MethodGet,
		path:   expand("/v1/webhook-endpoints/{endpoint_id}/deliveries", endpointID),
		query:  params.query(),
	}, options)
}

// ListDeliveriesAll returns what ListDeliveries returns, from all pages. Pages are read when they are needed.
func (group *WebhookEndpointsAPI) ListDeliveriesAll(ctx context.Context, endpointID string, params *ListWebhookDeliveriesParams, options ...Option) *Iterator[WebhookDelivery] {
	var next ListWebhookDeliveriesParams
	if params != nil {
		next = *params
	}
	return &Iterator[WebhookDelivery]{next: func(cursor string) (*page[WebhookDelivery], error) {
		if cursor != "" {
			next.Cursor = cursor
		}
		result, err := group.ListDeliveries(ctx, endpointID, &next, options...)
		if err != nil {
			return nil, err
		}
		return &page[WebhookDelivery]{items: result.Items, cursor: result.NextCursor, unreachable: result.Unreachable}, nil
	}}
}

// ReplayDelivery: Deliver an event again.
//
// For any event that you may see and that is in the feed, also if it was delivered before or the endpoint's
// filter excludes it. The id of a delivery is that of its event.
//
// Scope: `reservations:read` or `payments:read` or `invoices:read` or `hotel:read` or `rates:read` or
// `rooms:read` or `stays:read` or `profile` or `cluster:manage` or `hotel:write` or `rates:write` or
// `rooms:write` or `desk:write` or `billing:write` or `refunds:write` or `books:read` or `channel:write` or
// `connections:write` or `exports:read` or `hotel:manage`.
func (group *WebhookEndpointsAPI) ReplayDelivery(ctx context.Context, endpointID string, eventID string, options ...Option) (*WebhookDelivery, error) {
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
// Scope: `reservations:read` or `payments:read` or `invoices:read` or `hotel:read` or `rates:read` or
// `rooms:read` or `stays:read` or `profile` or `cluster:manage` or `hotel:write` or `rates:write` or
// `rooms:write` or `desk:write` or `billing:write` or `refunds:write` or `books:read` or `channel:write` or
// `connections:write` or `exports:read` or `hotel:manage`.
func (group *WebhookEndpointsAPI) RotateSecret(ctx context.Context, endpointID string, options ...Option) (*WebhookEndpoint, error) {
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
// Scope: `reservations:read` or `payments:read` or `invoices:read` or `hotel:read` or `rates:read` or
// `rooms:read` or `stays:read` or `profile` or `cluster:manage` or `hotel:write` or `rates:write` or
// `rooms:write` or `desk:write` or `billing:write` or `refunds:write` or `books:read` or `channel:write` or
// `connections:write` or `exports:read` or `hotel:manage`.
func (group *WebhookEndpointsAPI) Test(ctx context.Context, endpointID string, options ...Option) (*WebhookDelivery, error) {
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
// Scope: `reservations:read` or `payments:read` or `invoices:read` or `hotel:read` or `rates:read` or
// `rooms:read` or `stays:read` or `profile` or `cluster:manage` or `hotel:write` or `rates:write` or
// `rooms:write` or `desk:write` or `billing:write` or `refunds:write` or `books:read` or `channel:write` or
// `connections:write` or `exports:read` or `hotel:manage`.
func (group *WebhookEndpointsAPI) Update(ctx context.Context, endpointID string, body *WebhookEndpointUpdate, options ...Option) (*WebhookEndpoint, error) {
	return send[WebhookEndpoint](ctx, group.client, call{
		method: http.MethodPatch,
		path:   expand("/v1/webhook-endpoints/{endpoint_id}", endpointID),
		body:   optional(body),
	}, options)
}
