//! The operations of the API. Generated from the OpenAPI document by `make generate`: do not edit.

use reqwest::Method;

use crate::models::{self, *};
use crate::request::{bytes, json, nothing};
use crate::{Client, Pages, Request};

impl Client {
    /// The operations of the group AuthorizedApps.
    pub fn authorized_apps(&self) -> AuthorizedAppsApi<'_> {
        AuthorizedAppsApi(self)
    }

    /// The operations of the group Backups.
    pub fn backups(&self) -> BackupsApi<'_> {
        BackupsApi(self)
    }

    /// The operations of the group Blocks.
    pub fn blocks(&self) -> BlocksApi<'_> {
        BlocksApi(self)
    }

    /// The operations of the group Books.
    pub fn books(&self) -> BooksApi<'_> {
        BooksApi(self)
    }

    /// The operations of the group CalendarFeeds.
    pub fn calendar_feeds(&self) -> CalendarFeedsApi<'_> {
        CalendarFeedsApi(self)
    }

    /// The operations of the group Calendars.
    pub fn calendars(&self) -> CalendarsApi<'_> {
        CalendarsApi(self)
    }

    /// The operations of the group CashBook.
    pub fn cash_book(&self) -> CashBookApi<'_> {
        CashBookApi(self)
    }

    /// The operations of the group ChannelConnections.
    pub fn channel_connections(&self) -> ChannelConnectionsApi<'_> {
        ChannelConnectionsApi(self)
    }

    /// The operations of the group ChannelMessages.
    pub fn channel_messages(&self) -> ChannelMessagesApi<'_> {
        ChannelMessagesApi(self)
    }

    /// The operations of the group ChannelReservations.
    pub fn channel_reservations(&self) -> ChannelReservationsApi<'_> {
        ChannelReservationsApi(self)
    }

    /// The operations of the group Cities.
    pub fn cities(&self) -> CitiesApi<'_> {
        CitiesApi(self)
    }

    /// The operations of the group Clients.
    pub fn clients(&self) -> ClientsApi<'_> {
        ClientsApi(self)
    }

    /// The operations of the group Cluster.
    pub fn cluster(&self) -> ClusterApi<'_> {
        ClusterApi(self)
    }

    /// The operations of the group Companies.
    pub fn companies(&self) -> CompaniesApi<'_> {
        CompaniesApi(self)
    }

    /// The operations of the group Destinations.
    pub fn destinations(&self) -> DestinationsApi<'_> {
        DestinationsApi(self)
    }

    /// The operations of the group Documents.
    pub fn documents(&self) -> DocumentsApi<'_> {
        DocumentsApi(self)
    }

    /// The operations of the group DoorAccess.
    pub fn door_access(&self) -> DoorAccessApi<'_> {
        DoorAccessApi(self)
    }

    /// The operations of the group Enquiries.
    pub fn enquiries(&self) -> EnquiriesApi<'_> {
        EnquiriesApi(self)
    }

    /// The operations of the group Events.
    pub fn events(&self) -> EventsApi<'_> {
        EventsApi(self)
    }

    /// The operations of the group Exports.
    pub fn exports(&self) -> ExportsApi<'_> {
        ExportsApi(self)
    }

    /// The operations of the group Extras.
    pub fn extras(&self) -> ExtrasApi<'_> {
        ExtrasApi(self)
    }

    /// The operations of the group Findings.
    pub fn findings(&self) -> FindingsApi<'_> {
        FindingsApi(self)
    }

    /// The operations of the group Folios.
    pub fn folios(&self) -> FoliosApi<'_> {
        FoliosApi(self)
    }

    /// The operations of the group FrontDesk.
    pub fn front_desk(&self) -> FrontDeskApi<'_> {
        FrontDeskApi(self)
    }

    /// The operations of the group Groups.
    pub fn groups(&self) -> GroupsApi<'_> {
        GroupsApi(self)
    }

    /// The operations of the group GuestTokens.
    pub fn guest_tokens(&self) -> GuestTokensApi<'_> {
        GuestTokensApi(self)
    }

    /// The operations of the group Guests.
    pub fn guests(&self) -> GuestsApi<'_> {
        GuestsApi(self)
    }

    /// The operations of the group Hotels.
    pub fn hotels(&self) -> HotelsApi<'_> {
        HotelsApi(self)
    }

    /// The operations of the group Housekeeping.
    pub fn housekeeping(&self) -> HousekeepingApi<'_> {
        HousekeepingApi(self)
    }

    /// The operations of the group Invoices.
    pub fn invoices(&self) -> InvoicesApi<'_> {
        InvoicesApi(self)
    }

    /// The operations of the group Moves.
    pub fn moves(&self) -> MovesApi<'_> {
        MovesApi(self)
    }

    /// The operations of the group Nodes.
    pub fn nodes(&self) -> NodesApi<'_> {
        NodesApi(self)
    }

    /// The operations of the group Offers.
    pub fn offers(&self) -> OffersApi<'_> {
        OffersApi(self)
    }

    /// The operations of the group PaymentSettings.
    pub fn payment_settings(&self) -> PaymentSettingsApi<'_> {
        PaymentSettingsApi(self)
    }

    /// The operations of the group Payments.
    pub fn payments(&self) -> PaymentsApi<'_> {
        PaymentsApi(self)
    }

    /// The operations of the group Photos.
    pub fn photos(&self) -> PhotosApi<'_> {
        PhotosApi(self)
    }

    /// The operations of the group Privacy.
    pub fn privacy(&self) -> PrivacyApi<'_> {
        PrivacyApi(self)
    }

    /// The operations of the group PromotionCodes.
    pub fn promotion_codes(&self) -> PromotionCodesApi<'_> {
        PromotionCodesApi(self)
    }

    /// The operations of the group RatePlans.
    pub fn rate_plans(&self) -> RatePlansApi<'_> {
        RatePlansApi(self)
    }

    /// The operations of the group Refunds.
    pub fn refunds(&self) -> RefundsApi<'_> {
        RefundsApi(self)
    }

    /// The operations of the group Reports.
    pub fn reports(&self) -> ReportsApi<'_> {
        ReportsApi(self)
    }

    /// The operations of the group ReservationMessages.
    pub fn reservation_messages(&self) -> ReservationMessagesApi<'_> {
        ReservationMessagesApi(self)
    }

    /// The operations of the group ReservationNotes.
    pub fn reservation_notes(&self) -> ReservationNotesApi<'_> {
        ReservationNotesApi(self)
    }

    /// The operations of the group Reservations.
    pub fn reservations(&self) -> ReservationsApi<'_> {
        ReservationsApi(self)
    }

    /// The operations of the group Reviews.
    pub fn reviews(&self) -> ReviewsApi<'_> {
        ReviewsApi(self)
    }

    /// The operations of the group RoomTypes.
    pub fn room_types(&self) -> RoomTypesApi<'_> {
        RoomTypesApi(self)
    }

    /// The operations of the group Rooms.
    pub fn rooms(&self) -> RoomsApi<'_> {
        RoomsApi(self)
    }

    /// The operations of the group Sales.
    pub fn sales(&self) -> SalesApi<'_> {
        SalesApi(self)
    }

    /// The operations of the group Search.
    pub fn search(&self) -> SearchApi<'_> {
        SearchApi(self)
    }

    /// The operations of the group SecurityLog.
    pub fn security_log(&self) -> SecurityLogApi<'_> {
        SecurityLogApi(self)
    }

    /// The operations of the group Sessions.
    pub fn sessions(&self) -> SessionsApi<'_> {
        SessionsApi(self)
    }

    /// The operations of the group SigningKeys.
    pub fn signing_keys(&self) -> SigningKeysApi<'_> {
        SigningKeysApi(self)
    }

    /// The operations of the group Staff.
    pub fn staff(&self) -> StaffApi<'_> {
        StaffApi(self)
    }

    /// The operations of the group Stays.
    pub fn stays(&self) -> StaysApi<'_> {
        StaysApi(self)
    }

    /// The operations of the group StripeAccounts.
    pub fn stripe_accounts(&self) -> StripeAccountsApi<'_> {
        StripeAccountsApi(self)
    }

    /// The operations of the group Templates.
    pub fn templates(&self) -> TemplatesApi<'_> {
        TemplatesApi(self)
    }

    /// The operations of the group TestClocks.
    pub fn test_clocks(&self) -> TestClocksApi<'_> {
        TestClocksApi(self)
    }

    /// The operations of the group Upgrades.
    pub fn upgrades(&self) -> UpgradesApi<'_> {
        UpgradesApi(self)
    }

    /// The operations of the group Users.
    pub fn users(&self) -> UsersApi<'_> {
        UsersApi(self)
    }

    /// The operations of the group WebhookEndpoints.
    pub fn webhook_endpoints(&self) -> WebhookEndpointsApi<'_> {
        WebhookEndpointsApi(self)
    }
}

/// The operations of the group AuthorizedApps.
#[derive(Debug, Clone, Copy)]
pub struct AuthorizedAppsApi<'c>(&'c Client);

impl AuthorizedAppsApi<'_> {
    /// List authorized apps.
    ///
    /// Apps to which you have granted access to your account, by client id.
    ///
    /// Scope: `profile`.
    pub fn list(&self, params: &models::ListAuthorizedAppsParams) -> Request<models::AuthorizedAppPage> {
        Request::new(self.0, Method::GET, "/v1/authorized-apps", &[], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, params: &models::ListAuthorizedAppsParams) -> Pages<models::AuthorizedApp> {
        Pages::new(Request::new(self.0, Method::GET, "/v1/authorized-apps", &[], json).query(params))
    }

    /// Revoke an app's access.
    ///
    /// Ends all its sessions with your account. Its tokens become invalid within seconds.
    ///
    /// Scope: `profile`.
    pub fn revoke(&self, client_id: &str) -> Request<()> {
        Request::new(self.0, Method::DELETE, "/v1/authorized-apps/{client_id}", &[&client_id], nothing)
    }
}

/// The operations of the group Backups.
#[derive(Debug, Clone, Copy)]
pub struct BackupsApi<'c>(&'c Client);

impl BackupsApi<'_> {
    /// Create a backup.
    ///
    /// One encrypted archive of every group, all as of the same time. The node that responds writes it to its disk in
    /// the background, one at a time. It can only be opened with the cluster key, which is not in it: keep a copy of
    /// `cluster.key` elsewhere.
    ///
    /// Scope: `cluster:manage`.
    pub fn create(&self) -> Request<models::Backup> {
        Request::new(self.0, Method::POST, "/v1/cluster/backups", &[], json).keyed()
    }

    /// Delete a backup.
    ///
    /// Its file is deleted from the disk of its node.
    ///
    /// Scope: `cluster:manage`.
    pub fn delete(&self, backup_id: &str) -> Request<()> {
        Request::new(self.0, Method::DELETE, "/v1/cluster/backups/{backup_id}", &[&backup_id], nothing)
    }

    /// Download a backup.
    ///
    /// `auberge restore` restores the file, with the cluster key.
    ///
    /// Scope: `cluster:manage`.
    pub fn download(&self, backup_id: &str) -> Request<Vec<u8>> {
        Request::new(self.0, Method::GET, "/v1/cluster/backups/{backup_id}/archive", &[&backup_id], bytes)
    }

    /// Get a backup.
    ///
    /// Any node has the state of it, as long as the node that made it can be reached.
    ///
    /// Scope: `cluster:read` or `cluster:manage`.
    pub fn get(&self, backup_id: &str) -> Request<models::Backup> {
        Request::new(self.0, Method::GET, "/v1/cluster/backups/{backup_id}", &[&backup_id], json)
    }

    /// List backups.
    ///
    /// Those of all nodes that can be reached, newest first.
    ///
    /// Scope: `cluster:read` or `cluster:manage`.
    pub fn list(&self, params: &models::ListBackupsParams) -> Request<models::BackupPage> {
        Request::new(self.0, Method::GET, "/v1/cluster/backups", &[], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, params: &models::ListBackupsParams) -> Pages<models::Backup> {
        Pages::new(Request::new(self.0, Method::GET, "/v1/cluster/backups", &[], json).query(params))
    }

    /// Verify a backup.
    ///
    /// Decrypts it and reads it to its end, in the background, as a restore would. Read the backup again until its
    /// state is no longer `verifying`.
    ///
    /// Scope: `cluster:manage`.
    pub fn verify(&self, backup_id: &str) -> Request<models::Backup> {
        Request::new(self.0, Method::POST, "/v1/cluster/backups/{backup_id}/verify", &[&backup_id], json)
            .keyed()
    }
}

/// The operations of the group Blocks.
#[derive(Debug, Clone, Copy)]
pub struct BlocksApi<'c>(&'c Client);

impl BlocksApi<'_> {
    /// Create a block.
    ///
    /// A `definite` block takes its rooms off sale until its cut-off: 409 `sold-out` names the `room_type_id` and the
    /// `night` with too few. To book one of them, list the hotel's offers with `block_id`, or with the block's
    /// `promo_code`.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn create(&self, hotel_id: &str, body: &BlockCreate) -> Request<models::Block> {
        Request::new(self.0, Method::POST, "/v1/hotels/{hotel_id}/blocks", &[&hotel_id], json)
            .keyed()
            .body(body)
    }

    /// Get a block.
    ///
    /// With its pick-up and its booking link. The `ETag` is the version of its terms, which a pick-up does not
    /// change.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn get(&self, hotel_id: &str, block_id: &str) -> Request<models::Block> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/blocks/{block_id}",
            &[&hotel_id, &block_id],
            json,
        )
    }

    /// Get the exposure of a block's organiser.
    ///
    /// The amount that is billed to the organiser so far, and the amount if every room is picked up. Both are 0
    /// without an organiser.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn get_exposure(&self, hotel_id: &str, block_id: &str) -> Request<models::BlockExposure> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/blocks/{block_id}/exposure",
            &[&hotel_id, &block_id],
            json,
        )
    }

    /// Book a rooming list.
    ///
    /// Each row becomes a confirmed reservation of one room, with the columns `name`, or `first_name` and
    /// `last_name`, and optionally `email`, `phone`, `check_in`, `check_out` or `nights`, `room_type`, `adults` or
    /// `guests`, `children` and `requests`. Headings are recognised as in an import of reservations. The block
    /// provides the dates and the room type that a row lacks. Guests with an address are mailed their confirmation. A
    /// list with an error changes nothing.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn import_rooming_list(
        &self,
        hotel_id: &str,
        block_id: &str,
        body: &RoomingList,
        params: &models::ImportRoomingListParams,
    ) -> Request<models::RoomingListResult> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/blocks/{block_id}/rooming-list",
            &[&hotel_id, &block_id],
            json,
        )
        .query(params)
        .keyed()
        .body(body)
    }

    /// List the blocks of a hotel.
    ///
    /// By their last check-out, also those that are released or cancelled.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn list(&self, hotel_id: &str, params: &models::ListBlocksParams) -> Request<models::BlockPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/blocks", &[&hotel_id], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, hotel_id: &str, params: &models::ListBlocksParams) -> Pages<models::Block> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/blocks", &[&hotel_id], json)
                .query(params),
        )
    }

    /// List the reservations of a block.
    ///
    /// The oldest first, also cancelled ones, but without holds that have ended.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn list_reservations(
        &self,
        hotel_id: &str,
        block_id: &str,
        params: &models::ListBlockReservationsParams,
    ) -> Request<models::ReservationPage> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/blocks/{block_id}/reservations",
            &[&hotel_id, &block_id],
            json,
        )
        .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_reservations_all(
        &self,
        hotel_id: &str,
        block_id: &str,
        params: &models::ListBlockReservationsParams,
    ) -> Pages<models::Reservation> {
        Pages::new(
            Request::new(
                self.0,
                Method::GET,
                "/v1/hotels/{hotel_id}/blocks/{block_id}/reservations",
                &[&hotel_id, &block_id],
                json,
            )
            .query(params),
        )
    }

    /// Release a block.
    ///
    /// Puts its remaining rooms back on sale before its cut-off, and ends its `promo_code`. Its reservations stay.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn release(&self, hotel_id: &str, block_id: &str) -> Request<models::Block> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/blocks/{block_id}/release",
            &[&hotel_id, &block_id],
            json,
        )
        .keyed()
    }

    /// Replace the link of a block.
    ///
    /// Gives it a new `promo_code` and `booking_url`. The old ones stop working, and so do their offers. Its
    /// reservations stay.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn replace_link(&self, hotel_id: &str, block_id: &str) -> Request<models::Block> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/blocks/{block_id}/replace-link",
            &[&hotel_id, &block_id],
            json,
        )
        .keyed()
    }

    /// Change a block.
    ///
    /// Makes it definite, cancels it, moves its cut-off, closes or opens its link, or replaces its `allotments`. It
    /// cannot have fewer rooms than are picked up: 409 `inventory-below-taken` names the `night`. Its reservations
    /// keep their prices and payers.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn update(&self, hotel_id: &str, block_id: &str, body: &BlockUpdate) -> Request<models::Block> {
        Request::new(
            self.0,
            Method::PATCH,
            "/v1/hotels/{hotel_id}/blocks/{block_id}",
            &[&hotel_id, &block_id],
            json,
        )
        .body(body)
    }
}

/// The operations of the group Books.
#[derive(Debug, Clone, Copy)]
pub struct BooksApi<'c>(&'c Client);

impl BooksApi<'_> {
    /// Get the state of the books.
    ///
    /// The open day, and the closed days of a period of at most 732 days with their hashes. `auberge check` verifies
    /// these.
    ///
    /// Scope: `books:read` or `hotel:manage`.
    pub fn get(&self, hotel_id: &str, params: &models::GetBooksParams) -> Request<models::Books> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/books", &[&hotel_id], json).query(params)
    }

    /// Get the adjustments by staff as a table.
    ///
    /// One CSV file with all items of `listAdjustments`.
    ///
    /// Scope: `books:read` or `hotel:manage`.
    pub fn get_adjustments_csv(
        &self,
        hotel_id: &str,
        params: &models::GetAdjustmentsCsvParams,
    ) -> Request<Vec<u8>> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/adjustments.csv", &[&hotel_id], bytes)
            .query(params)
    }

    /// Get the books of a period as an archive.
    ///
    /// A ZIP file for the accountant: the journal of the closed days as CSV, for beancount and as DATEV batches, the
    /// trial balance, the cash book, and the invoices and credit notes that were issued in the period, at most
    /// 20,000, with their list. The folder `chains` has the hash chains of both days and invoices, which the script
    /// in the guide to the books verifies. The file is sent while it is written; after a failure, the connection ends
    /// early. It needs a recent sign-in, and is in the security log.
    ///
    /// Scope: `books:read` or `hotel:manage`.
    pub fn get_archive(&self, hotel_id: &str, params: &models::GetBooksArchiveParams) -> Request<Vec<u8>> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/books.zip", &[&hotel_id], bytes)
            .query(params)
    }

    /// Get the journal for beancount.
    ///
    /// One file with the entries of the closed days of a period.
    ///
    /// Scope: `books:read` or `hotel:manage`.
    pub fn get_journal_beancount(
        &self,
        hotel_id: &str,
        params: &models::GetJournalBeancountParams,
    ) -> Request<Vec<u8>> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/journal.beancount", &[&hotel_id], bytes)
            .query(params)
    }

    /// Get the journal as CSV.
    ///
    /// One file with the entries of the closed days of a period.
    ///
    /// Scope: `books:read` or `hotel:manage`.
    pub fn get_journal_csv(&self, hotel_id: &str, params: &models::GetJournalCsvParams) -> Request<Vec<u8>> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/journal.csv", &[&hotel_id], bytes)
            .query(params)
    }

    /// Get the journal as a DATEV batch.
    ///
    /// One file in Windows-1252 with the entries of the closed days of a period. A batch has one fiscal year and
    /// 99,999 rows at most.
    ///
    /// Scope: `books:read` or `hotel:manage`.
    pub fn get_journal_datev(
        &self,
        hotel_id: &str,
        params: &models::GetJournalDatevParams,
    ) -> Request<Vec<u8>> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/journal.datev.csv", &[&hotel_id], bytes)
            .query(params)
    }

    /// Get the trial balance.
    ///
    /// Revenue and expenses are those of the fiscal year, and earlier ones are in `retained_earnings`. The balances
    /// of `deposits` are the prepayments by their rate of VAT.
    ///
    /// Scope: `books:read` or `hotel:manage`.
    pub fn get_trial_balance(
        &self,
        hotel_id: &str,
        params: &models::GetTrialBalanceParams,
    ) -> Request<models::TrialBalance> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/trial-balance", &[&hotel_id], json)
            .query(params)
    }

    /// List the adjustments by staff.
    ///
    /// Discounts, agreed prices, voids, write-offs, reversals, refunds, moved credit and payouts with their authors,
    /// by date, for at most 732 days.
    ///
    /// Scope: `books:read` or `hotel:manage`.
    pub fn list_adjustments(
        &self,
        hotel_id: &str,
        params: &models::ListAdjustmentsParams,
    ) -> Request<models::AdjustmentPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/adjustments", &[&hotel_id], json)
            .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_adjustments_all(
        &self,
        hotel_id: &str,
        params: &models::ListAdjustmentsParams,
    ) -> Pages<models::Adjustment> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/adjustments", &[&hotel_id], json)
                .query(params),
        )
    }

    /// List the entries of the journal.
    ///
    /// Those of the closed days of a period, by date. They never change.
    ///
    /// Scope: `books:read` or `hotel:manage`.
    pub fn list_journal_entries(
        &self,
        hotel_id: &str,
        params: &models::ListJournalEntriesParams,
    ) -> Request<models::JournalEntryPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/journal", &[&hotel_id], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_journal_entries_all(
        &self,
        hotel_id: &str,
        params: &models::ListJournalEntriesParams,
    ) -> Pages<models::JournalEntry> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/journal", &[&hotel_id], json)
                .query(params),
        )
    }

    /// List the balances of a ledger.
    ///
    /// A ledger divides the account of the same name by reservation, company or portal. Balances of 0 are left out.
    ///
    /// Scope: `books:read` or `hotel:manage`.
    pub fn list_ledger_balances(
        &self,
        hotel_id: &str,
        ledger: &str,
        params: &models::ListLedgerBalancesParams,
    ) -> Request<models::LedgerBalancePage> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/ledgers/{ledger}",
            &[&hotel_id, &ledger],
            json,
        )
        .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_ledger_balances_all(
        &self,
        hotel_id: &str,
        ledger: &str,
        params: &models::ListLedgerBalancesParams,
    ) -> Pages<models::LedgerBalance> {
        Pages::new(
            Request::new(
                self.0,
                Method::GET,
                "/v1/hotels/{hotel_id}/ledgers/{ledger}",
                &[&hotel_id, &ledger],
                json,
            )
            .query(params),
        )
    }
}

/// The operations of the group CalendarFeeds.
#[derive(Debug, Clone, Copy)]
pub struct CalendarFeedsApi<'c>(&'c Client);

impl CalendarFeedsApi<'_> {
    /// Read a portal's calendar feed.
    ///
    /// It is fetched now and every 15 minutes. Its events become closures of the room. Give the portal the
    /// `calendar_url` in return. A file that cannot be read changes nothing. Repeating the request returns the same
    /// feed.
    ///
    /// Scope: `feeds:write` or `hotel:manage`.
    pub fn add(&self, hotel_id: &str, body: &CalendarFeedCreate) -> Request<models::CalendarFeed> {
        Request::new(self.0, Method::POST, "/v1/hotels/{hotel_id}/feeds", &[&hotel_id], json)
            .keyed()
            .body(body)
    }

    /// Make a reservation of a closure.
    ///
    /// It is a confirmed reservation of the portal in the feed's room. Its guest has the portal's name until you
    /// change it. Portals join neighbouring bookings, so it may take only some of the closure's nights. 409
    /// `room-taken` if a night has a stay already.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn create_closure_reservation(
        &self,
        hotel_id: &str,
        feed_id: &str,
        body: &ClosureReservationCreate,
    ) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/feeds/{feed_id}/reservations",
            &[&hotel_id, &feed_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Stop reading a calendar feed.
    ///
    /// Its closures end. The reservations that were made of them stay.
    ///
    /// Scope: `feeds:write` or `hotel:manage`.
    pub fn delete(&self, hotel_id: &str, feed_id: &str) -> Request<()> {
        Request::new(
            self.0,
            Method::DELETE,
            "/v1/hotels/{hotel_id}/feeds/{feed_id}",
            &[&hotel_id, &feed_id],
            nothing,
        )
    }

    /// Dismiss the tasks of a calendar feed.
    ///
    /// They leave `feed_tasks` of the night audit, except for `stale`, `reopening`, `arriving` and
    /// `possible_duplicate`, which end with their cause. No closure changes.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn dismiss_tasks(&self, hotel_id: &str, feed_id: &str) -> Request<()> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/feeds/{feed_id}/dismiss",
            &[&hotel_id, &feed_id],
            nothing,
        )
        .keyed()
    }

    /// Get a portal's calendar feed.
    ///
    /// With the result of its last fetch.
    ///
    /// Scope: `feeds:read` or `feeds:write` or `hotel:manage`.
    pub fn get(&self, hotel_id: &str, feed_id: &str) -> Request<models::CalendarFeed> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/feeds/{feed_id}",
            &[&hotel_id, &feed_id],
            json,
        )
    }

    /// List the portals' calendar feeds.
    ///
    /// For managers.
    ///
    /// Scope: `feeds:read` or `feeds:write` or `hotel:manage`.
    pub fn list(
        &self,
        hotel_id: &str,
        params: &models::ListCalendarFeedsParams,
    ) -> Request<models::CalendarFeedPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/feeds", &[&hotel_id], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(
        &self,
        hotel_id: &str,
        params: &models::ListCalendarFeedsParams,
    ) -> Pages<models::CalendarFeed> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/feeds", &[&hotel_id], json)
                .query(params),
        )
    }

    /// List the closures of rooms.
    ///
    /// The periods that portals' calendar feeds have closed, if they have a night in the range. They can reach beyond
    /// it. They include neither our own nights that a portal repeats, nor the nights of that portal's reservations.
    ///
    /// Scope: `rooms:read` or `feeds:read` or `hotel:write` or `rooms:write` or `desk:write` or `feeds:write` or
    /// `exports:read` or `hotel:manage`.
    pub fn list_closures(
        &self,
        hotel_id: &str,
        params: &models::ListClosuresParams,
    ) -> Request<models::ClosurePage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/closures", &[&hotel_id], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_closures_all(
        &self,
        hotel_id: &str,
        params: &models::ListClosuresParams,
    ) -> Pages<models::Closure> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/closures", &[&hotel_id], json)
                .query(params),
        )
    }

    /// Fetch a calendar feed now.
    ///
    /// The result is in the list of feeds within some seconds.
    ///
    /// Scope: `feeds:write` or `hotel:manage`.
    pub fn refresh(&self, hotel_id: &str, feed_id: &str) -> Request<()> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/feeds/{feed_id}/refresh",
            &[&hotel_id, &feed_id],
            nothing,
        )
        .keyed()
    }

    /// Change a calendar feed.
    ///
    /// With `only_reservations`, all nights that Airbnb lists as not available go on sale at once, also those that
    /// the host has blocked.
    ///
    /// Scope: `feeds:write` or `hotel:manage`.
    pub fn update(
        &self,
        hotel_id: &str,
        feed_id: &str,
        body: &CalendarFeedUpdate,
    ) -> Request<models::CalendarFeed> {
        Request::new(
            self.0,
            Method::PATCH,
            "/v1/hotels/{hotel_id}/feeds/{feed_id}",
            &[&hotel_id, &feed_id],
            json,
        )
        .body(body)
    }
}

/// The operations of the group Calendars.
#[derive(Debug, Clone, Copy)]
pub struct CalendarsApi<'c>(&'c Client);

impl CalendarsApi<'_> {
    /// Get availability, rates and restrictions for a channel.
    ///
    /// One item for each night of each public rate plan that is on sale, with all restrictions of the calendar and of
    /// the rate plan. A stay is offered to guests exactly if these allow it. At most 732 nights and 2,000,000
    /// amounts; there is one page. Read it again after midnight at the hotel, when advance-purchase windows move.
    ///
    /// Scope: `rates:read` or `rates:write` or `channel:write` or `connections:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn get_ari(&self, hotel_id: &str, params: &models::GetAriParams) -> Request<models::Ari> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/ari", &[&hotel_id], json).query(params)
    }

    /// Get the calendar of all room types.
    ///
    /// Rates, availability and restrictions for at most 732 nights. There is one page. The `ETag` works like that of
    /// `getCalendar`.
    ///
    /// Scope: `rates:read` or `rates:write` or `channel:write` or `connections:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn get_for_hotel(
        &self,
        hotel_id: &str,
        params: &models::GetHotelCalendarParams,
    ) -> Request<models::RoomTypeCalendarPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/calendar", &[&hotel_id], json).query(params)
    }

    /// Get the calendar of a room type.
    ///
    /// One item for each night: rates, inventory, restrictions, and the rooms that are held or sold. At most 732
    /// nights. For `If-Match`, the `ETag` holds until any of the hotel's prices, inventory or restrictions are set: a
    /// booking does not end it.
    ///
    /// Scope: `rates:read` or `rates:write` or `channel:write` or `connections:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn get_for_room_type(
        &self,
        hotel_id: &str,
        room_type_id: &str,
        params: &models::GetCalendarParams,
    ) -> Request<models::CalendarNightPage> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/room-types/{room_type_id}/calendar",
            &[&hotel_id, &room_type_id],
            json,
        )
        .query(params)
    }

    /// List the latest changes of the calendars.
    ///
    /// The latest 200 changes of rates, inventory and restrictions of all room types, the newest first. Older ones
    /// are not kept.
    ///
    /// Scope: `rates:read` or `rates:write` or `channel:write` or `connections:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn list_changes(
        &self,
        hotel_id: &str,
        params: &models::ListCalendarChangesParams,
    ) -> Request<models::CalendarChangePage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/calendar-changes", &[&hotel_id], json)
            .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_changes_all(
        &self,
        hotel_id: &str,
        params: &models::ListCalendarChangesParams,
    ) -> Pages<models::CalendarChange> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/calendar-changes", &[&hotel_id], json)
                .query(params),
        )
    }

    /// Set rates, inventory or restrictions of many nights and room types.
    ///
    /// All updates apply, or none. They are one change, which can be undone. Each room type gets one `rates.updated`
    /// event if its prices or restrictions are set, and one `availability.updated` event if its inventory or its
    /// closed nights are.
    ///
    /// Scope: `rates:write` or `hotel:manage`.
    pub fn set_for_hotel(
        &self,
        hotel_id: &str,
        body: &HotelCalendarUpdate,
        params: &models::SetHotelCalendarParams,
    ) -> Request<models::CalendarUpdateResult> {
        Request::new(self.0, Method::PUT, "/v1/hotels/{hotel_id}/calendar", &[&hotel_id], json)
            .query(params)
            .body(body)
    }

    /// Set rates, inventory or restrictions for a range of nights.
    ///
    /// Applies to all nights or to none. An inventory below the rooms held and sold is refused; the problem names the
    /// night. `If-Match` takes the `ETag` of `getCalendar`.
    ///
    /// Scope: `rates:write` or `hotel:manage`.
    pub fn set_for_room_type(
        &self,
        hotel_id: &str,
        room_type_id: &str,
        body: &CalendarUpdate,
        params: &models::SetCalendarParams,
    ) -> Request<models::CalendarUpdateResult> {
        Request::new(
            self.0,
            Method::PUT,
            "/v1/hotels/{hotel_id}/room-types/{room_type_id}/calendar",
            &[&hotel_id, &room_type_id],
            json,
        )
        .query(params)
        .body(body)
    }

    /// Undo a change of a calendar.
    ///
    /// Its nights get the values that they had before. 409 `changed-later` if a later change concerns the same
    /// nights: undo that one first. Repeating it changes nothing.
    ///
    /// Scope: `rates:write` or `hotel:manage`.
    pub fn undo_change(&self, hotel_id: &str, change_number: i64) -> Request<()> {
        Request::new(
            self.0,
            Method::DELETE,
            "/v1/hotels/{hotel_id}/calendar-changes/{change_number}",
            &[&hotel_id, &change_number],
            nothing,
        )
    }
}

/// The operations of the group CashBook.
#[derive(Debug, Clone, Copy)]
pub struct CashBookApi<'c>(&'c Client);

impl CashBookApi<'_> {
    /// Add an entry to the cash book.
    ///
    /// It counts on the present business day, and goes into the journal without its reason. A `count` enters its
    /// difference, so that the balance is the cash that was counted. 422 if more would leave the drawer than it has.
    ///
    /// Scope: `billing:write` or `hotel:manage`.
    pub fn create_entry(&self, hotel_id: &str, body: &CashEntryCreate) -> Request<models::CashEntry> {
        Request::new(self.0, Method::POST, "/v1/hotels/{hotel_id}/cash-book/entries", &[&hotel_id], json)
            .keyed()
            .body(body)
    }

    /// Get a day of the cash book.
    ///
    /// The cash in the drawer, the takings by method, and the cash that each person has handled.
    ///
    /// Scope: `billing:write` or `books:read` or `hotel:manage`.
    pub fn get_day(&self, hotel_id: &str, params: &models::GetCashDayParams) -> Request<models::CashDay> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/cash-book", &[&hotel_id], json).query(params)
    }

    /// Get an entry of the cash book.
    ///
    /// With the number of its reversal, if it has one.
    ///
    /// Scope: `billing:write` or `books:read` or `hotel:manage`.
    pub fn get_entry(&self, hotel_id: &str, entry_number: i64) -> Request<models::CashEntry> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/cash-book/entries/{entry_number}",
            &[&hotel_id, &entry_number],
            json,
        )
    }

    /// List the entries of the cash book.
    ///
    /// Those of one business day, the oldest first. Payments and refunds in cash are entered automatically.
    ///
    /// Scope: `billing:write` or `books:read` or `hotel:manage`.
    pub fn list_entries(
        &self,
        hotel_id: &str,
        params: &models::ListCashEntriesParams,
    ) -> Request<models::CashEntryPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/cash-book/entries", &[&hotel_id], json)
            .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_entries_all(
        &self,
        hotel_id: &str,
        params: &models::ListCashEntriesParams,
    ) -> Pages<models::CashEntry> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/cash-book/entries", &[&hotel_id], json)
                .query(params),
        )
    }

    /// Reverse an entry of the cash book.
    ///
    /// For one that staff has made by mistake. Returns the reversal, which counts on the present business day.
    /// Repeating it changes nothing. A payment or a refund is corrected on its reservation or company.
    ///
    /// Scope: `billing:write` or `hotel:manage`.
    pub fn reverse_entry(&self, hotel_id: &str, entry_number: i64) -> Request<models::CashEntry> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/cash-book/entries/{entry_number}/reverse",
            &[&hotel_id, &entry_number],
            json,
        )
        .keyed()
    }
}

/// The operations of the group ChannelConnections.
#[derive(Debug, Clone, Copy)]
pub struct ChannelConnectionsApi<'c>(&'c Client);

impl ChannelConnectionsApi<'_> {
    /// Close the rooms and switch off.
    ///
    /// Closes all nights of the mapped rooms at the channel manager, and removes their prices. The connection is on
    /// and `closing` until that was read back, which takes a few minutes, and then switches itself off. Setting
    /// `active` ends this at once.
    ///
    /// Scope: `connections:write` or `hotel:manage`.
    pub fn close(&self, hotel_id: &str) -> Request<models::ChannelConnection> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/channel-connection/close",
            &[&hotel_id],
            json,
        )
        .keyed()
    }

    /// Compare with the channel manager now.
    ///
    /// Has its listings read again. If the connection is on, all nights and bookings are compared too, as they are
    /// daily. The result is in the connection once `comparing` is false.
    ///
    /// Scope: `connections:write` or `hotel:manage`.
    pub fn compare(&self, hotel_id: &str) -> Request<()> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/channel-connection/compare",
            &[&hotel_id],
            nothing,
        )
        .keyed()
    }

    /// Disconnect the channel manager.
    ///
    /// Deletes the mapping and revokes the tokens. Reservations stay. The channel manager keeps selling with its last
    /// values.
    ///
    /// Scope: `connections:write` or `hotel:manage`.
    pub fn delete(&self, hotel_id: &str) -> Request<()> {
        Request::new(
            self.0,
            Method::DELETE,
            "/v1/hotels/{hotel_id}/channel-connection",
            &[&hotel_id],
            nothing,
        )
    }

    /// Get the connection to a channel manager.
    ///
    /// With the channel manager's listings, the mapping, the backlog, the differences and any failure. Tokens are
    /// never returned.
    ///
    /// Scope: `connections:write` or `hotel:manage`.
    pub fn get(&self, hotel_id: &str) -> Request<models::ChannelConnection> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/channel-connection", &[&hotel_id], json)
    }

    /// Preview what the channel manager gets.
    ///
    /// 14 nights of each mapped room, and notes on all 500 nights that are sent. Without a stored mapping, one is
    /// suggested by names. 404 until a listing of the channel manager has been read.
    ///
    /// Scope: `connections:write` or `hotel:manage`.
    pub fn preview(
        &self,
        hotel_id: &str,
        params: &models::PreviewChannelConnectionParams,
    ) -> Request<models::ChannelPreview> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/channel-connection/preview",
            &[&hotel_id],
            json,
        )
        .query(params)
    }

    /// Replace the key of the channel manager's webhook.
    ///
    /// The old `webhook_url` stops working at once. Until the new one is entered at the channel manager, bookings
    /// arrive by polling.
    ///
    /// Scope: `connections:write` or `hotel:manage`.
    pub fn replace_webhook_key(&self, hotel_id: &str) -> Request<models::ChannelConnection> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/channel-connection/replace-webhook-key",
            &[&hotel_id],
            json,
        )
        .keyed()
    }

    /// Connect a channel manager.
    ///
    /// Exchanges an invite code of Beds24 for tokens, and reads the account's listings. If that takes more than a few
    /// seconds, the `status` is still `connecting`. A refused code is the connection's `failure`. An existing
    /// connection keeps its mapping. The connection has not been tried against the live service of Beds24.
    ///
    /// Scope: `connections:write` or `hotel:manage`.
    pub fn set(&self, hotel_id: &str, body: &ChannelConnectionCreate) -> Request<models::ChannelConnection> {
        Request::new(self.0, Method::PUT, "/v1/hotels/{hotel_id}/channel-connection", &[&hotel_id], json)
            .body(body)
    }

    /// Map rooms and rates, or switch the connection.
    ///
    /// While it is on, the availability, prices and restrictions of the mapped rooms are overwritten at the channel
    /// manager, and its bookings become reservations. A room that leaves the mapping is closed there.
    ///
    /// Scope: `connections:write` or `hotel:manage`.
    pub fn update(
        &self,
        hotel_id: &str,
        body: &ChannelConnectionUpdate,
    ) -> Request<models::ChannelConnection> {
        Request::new(self.0, Method::PATCH, "/v1/hotels/{hotel_id}/channel-connection", &[&hotel_id], json)
            .body(body)
    }
}

/// The operations of the group ChannelMessages.
#[derive(Debug, Clone, Copy)]
pub struct ChannelMessagesApi<'c>(&'c Client);

impl ChannelMessagesApi<'_> {
    /// Accept a message with doubts.
    ///
    /// Answers its `doubts`; an unknown status then counts as confirmed. The body has the right amounts, which need
    /// `refunds:write`. One that is absent stays as it was read. The response is that of `resolveChannelMessage`.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn accept(
        &self,
        hotel_id: &str,
        message_id: &str,
        body: Option<&ChannelAmounts>,
    ) -> Request<models::ChannelMessage> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/channel-messages/{message_id}/accept",
            &[&hotel_id, &message_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// List the messages from portals.
    ///
    /// The latest message about each booking, the newest first. One that is applied or dismissed has no guest, and is
    /// removed a month or two after the departure.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn list(
        &self,
        hotel_id: &str,
        params: &models::ListChannelMessagesParams,
    ) -> Request<models::ChannelMessagePage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/channel-messages", &[&hotel_id], json)
            .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(
        &self,
        hotel_id: &str,
        params: &models::ListChannelMessagesParams,
    ) -> Pages<models::ChannelMessage> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/channel-messages", &[&hotel_id], json)
                .query(params),
        )
    }

    /// Map the room of a message.
    ///
    /// Answers the problem `unmapped_room`, also for the later revisions of this booking. The response is that of
    /// `resolveChannelMessage`.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn map_room(
        &self,
        hotel_id: &str,
        message_id: &str,
        body: &ChannelMessageRoom,
    ) -> Request<models::ChannelMessage> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/channel-messages/{message_id}/map-room",
            &[&hotel_id, &message_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Resolve a message from a portal.
    ///
    /// Decides its clashes, pairs it with an import, or dismisses it. Returns the message after it was applied again.
    /// 404 if a later revision has replaced the message, and 409 if it has no such problem.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn resolve(
        &self,
        hotel_id: &str,
        message_id: &str,
        body: &ChannelMessageResolve,
    ) -> Request<models::ChannelMessage> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/channel-messages/{message_id}/resolve",
            &[&hotel_id, &message_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Set the rate of exchange of a message.
    ///
    /// Answers the problem `currency`, also for the later revisions of this booking. The response is that of
    /// `resolveChannelMessage`.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn set_rate(
        &self,
        hotel_id: &str,
        message_id: &str,
        body: &ChannelMessageRate,
    ) -> Request<models::ChannelMessage> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/channel-messages/{message_id}/set-rate",
            &[&hotel_id, &message_id],
            json,
        )
        .keyed()
        .body(body)
    }
}

/// The operations of the group ChannelReservations.
#[derive(Debug, Clone, Copy)]
pub struct ChannelReservationsApi<'c>(&'c Client);

impl ChannelReservationsApi<'_> {
    /// Get a portal's reservation.
    ///
    /// With `channel:write`, one that you have delivered; with `reservations:read`, any of the hotel's. The further
    /// parts of a long or large one have the ids `ID%2Fpart-2` and so on. 202 returns its message, if that has made
    /// no reservation.
    ///
    /// Scope: `channel:write` or `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or
    /// `exports:read` or `hotel:manage`.
    pub fn get(&self, hotel_id: &str, channel: &str, external_id: &str) -> Request<models::ChannelDelivery> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/channel-reservations/{channel}/{external_id}",
            &[&hotel_id, &channel, &external_id],
            json,
        )
    }

    /// Deliver a portal's reservation.
    ///
    /// Creates, changes or cancels it, with the portal's own prices. Safe to repeat, and in any order. A revision
    /// applies only its differences from the last one, so the desk's changes stay, and it never refunds or charges.
    /// Restrictions do not apply. If no room is left, it is still recorded: `warnings` has `overbooked`, and the
    /// hotel is mailed. Once the guest has arrived, a cancellation no longer changes the stay, and after the stay no
    /// revision does: `warnings` then has `not_applied`.
    ///
    /// 202 returns the stored `channel_message` instead, which need not be sent again. It waits for staff if it has
    /// an unknown room type, another currency, or a change that clashes with the desk's, and while it is `requested`.
    /// Its known rooms are taken meanwhile.
    ///
    /// More than 60 nights or 10 rooms become several reservations, with the references `ID`, `ID/part-2` and so on.
    /// The response is the first, and `If-Match` takes its `ETag`.
    ///
    /// A reservation that another client or the hotel's connection has delivered gets 403, unless the token also has
    /// `desk:write`.
    ///
    /// Scope: `channel:write` or `hotel:manage`.
    pub fn put(
        &self,
        hotel_id: &str,
        channel: &str,
        external_id: &str,
        body: &ChannelReservation,
    ) -> Request<models::ChannelDelivery> {
        Request::new(
            self.0,
            Method::PUT,
            "/v1/hotels/{hotel_id}/channel-reservations/{channel}/{external_id}",
            &[&hotel_id, &channel, &external_id],
            json,
        )
        .body(body)
    }
}

/// The operations of the group Cities.
#[derive(Debug, Clone, Copy)]
pub struct CitiesApi<'c>(&'c Client);

impl CitiesApi<'_> {
    /// List cities.
    ///
    /// Returns the cities that a text can mean: whole names and beginnings of names in any language or script,
    /// regions, and codes of airports. Names in English, in the local language, and in the languages of
    /// `Accept-Language` come before names in other languages, and cities with hotels before others. Names with
    /// typing errors are found if nothing else matches. Smaller towns are listed while a hotel names them. The list
    /// ends after the best 100 matches.
    pub fn list(&self, params: &models::ListCitiesParams) -> Request<models::CityMatchPage> {
        Request::new(self.0, Method::GET, "/v1/cities", &[], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, params: &models::ListCitiesParams) -> Pages<models::CityMatch> {
        Pages::new(Request::new(self.0, Method::GET, "/v1/cities", &[], json).query(params))
    }
}

/// The operations of the group Clients.
#[derive(Debug, Clone, Copy)]
pub struct ClientsApi<'c>(&'c Client);

impl ClientsApi<'_> {
    /// Create a client.
    ///
    /// The response contains the secret, which cannot be read again. If you create a client twice, revoke one of
    /// them.
    ///
    /// The reply is a secret, so `Idempotency-Key` is refused.
    ///
    /// Scope: `cluster:manage`.
    pub fn create(&self, body: &OAuthClientCreate) -> Request<models::OAuthClientCredentials> {
        Request::new(self.0, Method::POST, "/v1/clients", &[], json).body(body)
    }

    /// Create a client for a hotel.
    ///
    /// It gets tokens with `client_credentials`, and has its scopes at this hotel only. Your token must have each of
    /// them, but `desk:write` for `reservations:write`, and `billing:write` for `payments:write`. The response
    /// contains the secret, which cannot be read again. A hotel has at most 50 clients.
    ///
    /// The reply is a secret, so `Idempotency-Key` is refused.
    ///
    /// Scope: `staff:write`.
    pub fn create_for_hotel(
        &self,
        hotel_id: &str,
        body: &HotelClientCreate,
    ) -> Request<models::OAuthClientCredentials> {
        Request::new(self.0, Method::POST, "/v1/hotels/{hotel_id}/clients", &[&hotel_id], json).body(body)
    }

    /// Get a client.
    ///
    /// Without its secret, which is stored as a hash only.
    ///
    /// Scope: `cluster:read` or `cluster:manage`.
    pub fn get(&self, client_id: &str) -> Request<models::OAuthClient> {
        Request::new(self.0, Method::GET, "/v1/clients/{client_id}", &[&client_id], json)
    }

    /// List clients.
    ///
    /// Sorted by id, including revoked clients.
    ///
    /// Scope: `cluster:read` or `cluster:manage`.
    pub fn list(&self, params: &models::ListClientsParams) -> Request<models::OAuthClientPage> {
        Request::new(self.0, Method::GET, "/v1/clients", &[], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, params: &models::ListClientsParams) -> Pages<models::OAuthClient> {
        Pages::new(Request::new(self.0, Method::GET, "/v1/clients", &[], json).query(params))
    }

    /// List the clients of a hotel.
    ///
    /// The oldest first, without those that are revoked. A client that an operator has created is listed if it works
    /// for this hotel alone, with scopes that a manager can give.
    ///
    /// Scope: `staff:read` or `staff:write`.
    pub fn list_for_hotel(
        &self,
        hotel_id: &str,
        params: &models::ListHotelClientsParams,
    ) -> Request<models::OAuthClientPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/clients", &[&hotel_id], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_for_hotel_all(
        &self,
        hotel_id: &str,
        params: &models::ListHotelClientsParams,
    ) -> Pages<models::OAuthClient> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/clients", &[&hotel_id], json)
                .query(params),
        )
    }

    /// Revoke a client.
    ///
    /// This cannot be undone. The client's tokens become invalid within seconds. Refused for the client that the
    /// token of the request was issued to, and for the last client that can operate the cluster.
    ///
    /// Scope: `cluster:manage`.
    pub fn revoke(&self, client_id: &str) -> Request<()> {
        Request::new(self.0, Method::DELETE, "/v1/clients/{client_id}", &[&client_id], nothing)
    }

    /// Revoke a client of a hotel.
    ///
    /// This cannot be undone. The client's tokens become invalid within seconds, and its webhook endpoints are
    /// deleted.
    ///
    /// Scope: `staff:write`.
    pub fn revoke_for_hotel(&self, hotel_id: &str, client_id: &str) -> Request<()> {
        Request::new(
            self.0,
            Method::DELETE,
            "/v1/hotels/{hotel_id}/clients/{client_id}",
            &[&hotel_id, &client_id],
            nothing,
        )
    }

    /// Rotate a client's secret.
    ///
    /// The response contains the new secret, which cannot be read again. The previous secret stays valid for a while,
    /// so that the client's installations can be changed one after another. Tokens that were issued before stay valid
    /// until they expire, for at most 10 minutes.
    ///
    /// The reply is a secret, so `Idempotency-Key` is refused.
    ///
    /// Scope: `cluster:manage`.
    pub fn rotate_secret(
        &self,
        client_id: &str,
        body: Option<&OAuthClientRotateSecret>,
    ) -> Request<models::OAuthClientCredentials> {
        Request::new(self.0, Method::POST, "/v1/clients/{client_id}/secret", &[&client_id], json).body(body)
    }

    /// Take over a client of a hotel.
    ///
    /// You become its `creator_id`, so that it goes on working when its creator leaves.
    ///
    /// Scope: `staff:write`.
    pub fn take_over_hotel(&self, hotel_id: &str, client_id: &str) -> Request<()> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/clients/{client_id}/take-over",
            &[&hotel_id, &client_id],
            nothing,
        )
        .keyed()
    }

    /// Change a client.
    ///
    /// Users need not consent again. If the client loses scopes or hotels, its access tokens are revoked, and its
    /// sessions, webhooks and invitations lose them too. Lists are replaced as a whole. The client type cannot be
    /// changed: create another client.
    ///
    /// Scope: `cluster:manage`.
    pub fn update(&self, client_id: &str, body: &OAuthClientUpdate) -> Request<models::OAuthClient> {
        Request::new(self.0, Method::PATCH, "/v1/clients/{client_id}", &[&client_id], json).body(body)
    }
}

/// The operations of the group Cluster.
#[derive(Debug, Clone, Copy)]
pub struct ClusterApi<'c>(&'c Client);

impl ClusterApi<'_> {
    /// Check every invariant.
    ///
    /// Checks the invariants of every group, and compares the states of its replicas as of the same log entry. Calls
    /// are served meanwhile. If the response has a `next_id`, the check is in progress: repeat the request with it.
    ///
    /// Scope: `cluster:read` or `cluster:manage`.
    pub fn check(&self, params: &models::CheckClusterParams) -> Request<models::ClusterCheck> {
        Request::new(self.0, Method::POST, "/v1/cluster/check", &[], json).query(params).keyed()
    }

    /// Change settings.
    ///
    /// Replicas, placement rules, and the time until a lost node is replaced. The moves that follow start in the
    /// background. Changes of settings that were fixed when the cluster was created are refused, and, unless it is
    /// forced, fewer replicas for groups that would be left without a spare one.
    ///
    /// Scope: `cluster:manage`.
    pub fn configure(
        &self,
        body: &ClusterSettingsUpdate,
        params: &models::ConfigureClusterParams,
    ) -> Request<models::ClusterSettingsChange> {
        Request::new(self.0, Method::POST, "/v1/cluster/configure", &[], json)
            .query(params)
            .keyed()
            .body(body)
    }

    /// Create a token for an outage.
    ///
    /// For clients that may read or manage the cluster. Any node issues the token by itself, also while `auth` and
    /// the directory have lost their majority. It is valid for ten minutes, for reading the cluster, recovering
    /// groups and upgrades only. For everything else use `/oauth/token`.
    ///
    /// The reply is a secret, so `Idempotency-Key` is refused.
    pub fn create_token(&self, body: &ClusterTokenCreate) -> Request<models::ClusterToken> {
        Request::new(self.0, Method::POST, "/v1/cluster/token", &[], json).body(body)
    }

    /// Get the cluster.
    ///
    /// The state of all nodes, groups and active moves, and the conditions that need an operator. Works as long as
    /// this node does: without the directory, the response shows the node's local view.
    ///
    /// Scope: `cluster:read` or `cluster:manage`.
    pub fn get(&self) -> Request<models::Cluster> {
        Request::new(self.0, Method::GET, "/v1/cluster", &[], json)
    }

    /// Get the last hours of the nodes.
    ///
    /// Requests, durations, errors, queues, disk and memory of each node, for the last six hours at most. While a
    /// node is down it has no samples. Any node returns the samples of all, also without a majority.
    ///
    /// Scope: `cluster:read` or `cluster:manage`.
    pub fn get_history(&self, params: &models::GetClusterHistoryParams) -> Request<models::ClusterHistory> {
        Request::new(self.0, Method::GET, "/v1/cluster/history", &[], json).query(params)
    }

    /// Get the settings of the cluster.
    ///
    /// The settings in effect, which may differ from the settings files of the nodes.
    ///
    /// Scope: `cluster:read` or `cluster:manage`.
    pub fn get_settings(&self) -> Request<models::ClusterSettings> {
        Request::new(self.0, Method::GET, "/v1/cluster/settings", &[], json)
    }

    /// Get the audit log.
    ///
    /// Newest first; the oldest entries are dropped. A single node has none.
    ///
    /// Scope: `cluster:read` or `cluster:manage`.
    pub fn list_audit(&self, params: &models::ListAuditParams) -> Request<models::AuditRecordPage> {
        Request::new(self.0, Method::GET, "/v1/cluster/audit", &[], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_audit_all(&self, params: &models::ListAuditParams) -> Pages<models::AuditRecord> {
        Pages::new(Request::new(self.0, Method::GET, "/v1/cluster/audit", &[], json).query(params))
    }

    /// List pending and failed outbox rows.
    ///
    /// Mails, calls to the bank and messages between services that are not done yet: first the permanent failures,
    /// which `releaseParked` retries or drops. Rows of leaderless groups and unreachable nodes are omitted.
    ///
    /// Scope: `cluster:read` or `cluster:manage`.
    pub fn list_outbox(&self, params: &models::ListOutboxParams) -> Request<models::OutboxRowPage> {
        Request::new(self.0, Method::GET, "/v1/cluster/outbox", &[], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_outbox_all(&self, params: &models::ListOutboxParams) -> Pages<models::OutboxRow> {
        Pages::new(Request::new(self.0, Method::GET, "/v1/cluster/outbox", &[], json).query(params))
    }

    /// Move all groups of a service.
    ///
    /// As `createMove` for each group, except those that have a replica on `to_node` already, or none on `from_node`.
    /// All moves are checked before the first starts.
    ///
    /// Scope: `cluster:manage`.
    pub fn move_service(&self, service: &str, body: &ServiceMove) -> Request<models::ServiceMoveResult> {
        Request::new(self.0, Method::POST, "/v1/cluster/services/{service}/move", &[&service], json)
            .keyed()
            .body(body)
    }

    /// Place a service on chosen nodes.
    ///
    /// Moves all its groups there in the background while they serve, and keeps them there. With fewer nodes than
    /// replicas, its groups get fewer replicas. It is done when the cluster has no active move, and a dry run returns
    /// neither `plan` nor `violates_placement`.
    ///
    /// Scope: `cluster:manage`.
    pub fn place_service(
        &self,
        service: &str,
        body: &ServicePlace,
        params: &models::PlaceServiceParams,
    ) -> Request<models::ServicePlacementChange> {
        Request::new(self.0, Method::POST, "/v1/cluster/services/{service}/place", &[&service], json)
            .query(params)
            .keyed()
            .body(body)
    }

    /// Balance groups and leaders over the nodes.
    ///
    /// Evens out the measured CPU load, and then the numbers of replicas and leaders. Pinned groups may move too,
    /// which unpins them. The moves start at once and continue in the background, unless this is a dry run.
    ///
    /// Scope: `cluster:manage`.
    pub fn rebalance(
        &self,
        params: &models::RebalanceClusterParams,
    ) -> Request<models::ClusterRebalanceResult> {
        Request::new(self.0, Method::POST, "/v1/cluster/rebalance", &[], json).query(params).keyed()
    }

    /// Turn automatic balancing on or off.
    ///
    /// It is on in a new cluster. A move that has started continues.
    ///
    /// Scope: `cluster:manage`.
    pub fn set_balancing(&self, body: &ClusterBalancingUpdate) -> Request<models::ClusterBalancing> {
        Request::new(self.0, Method::POST, "/v1/cluster/balancing", &[], json).keyed().body(body)
    }

    /// Unpin all groups of a service.
    ///
    /// As `unpinGroup` for each group. The nodes that `placeService` has chosen stay.
    ///
    /// Scope: `cluster:manage`.
    pub fn unpin_service(&self, service: &str) -> Request<models::ClusterBalancing> {
        Request::new(self.0, Method::POST, "/v1/cluster/services/{service}/unpin", &[&service], json).keyed()
    }

    /// Remove erased data from the disks.
    ///
    /// Each node rewrites the stores in which personal data was erased, and its log, and deletes the mail files about
    /// that data. Without this request, that happens within 24 hours. Calls are served meanwhile. Repeat the request
    /// until `pending` is empty.
    ///
    /// Scope: `cluster:manage`.
    pub fn vacuum(&self) -> Request<models::ClusterVacuum> {
        Request::new(self.0, Method::POST, "/v1/cluster/vacuum", &[], json).keyed()
    }
}

/// The operations of the group Companies.
#[derive(Debug, Clone, Copy)]
pub struct CompaniesApi<'c>(&'c Client);

impl CompaniesApi<'_> {
    /// Settle invoices with the credit of a payment.
    ///
    /// Up to 200 at a time. Returns the payment; 409 if it has no credit, or no invoice is open. A new invoice takes
    /// credit by itself.
    ///
    /// Scope: `billing:write` or `hotel:manage`.
    pub fn allocate_payment(
        &self,
        hotel_id: &str,
        company_id: &str,
        entry_number: i64,
        body: &CompanyPaymentAllocate,
    ) -> Request<models::CompanyEntry> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/companies/{company_id}/entries/{entry_number}/allocate",
            &[&hotel_id, &company_id, &entry_number],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Add a company.
    ///
    /// By default it pays the rooms of its reservations, within 30 days of an invoice, and gets no commission.
    ///
    /// Scope: `billing:write` or `hotel:manage`.
    pub fn create(&self, hotel_id: &str, body: &CompanyCreate) -> Request<models::Company> {
        Request::new(self.0, Method::POST, "/v1/hotels/{hotel_id}/companies", &[&hotel_id], json)
            .keyed()
            .body(body)
    }

    /// Invoice a company.
    ///
    /// One invoice for all its charges until a date that are on none, in the hotel's series of invoices. It is due
    /// after the company's `payment_days`, and takes the company's credit as paid. It holds up to 1,000 reservations,
    /// the earliest first; if it is `incomplete`, ask again.
    ///
    /// Scope: `billing:write` or `hotel:manage`.
    pub fn create_invoice(
        &self,
        hotel_id: &str,
        company_id: &str,
        body: &CompanyInvoiceCreate,
    ) -> Request<models::Invoice> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/companies/{company_id}/invoices",
            &[&hotel_id, &company_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Record a payment of a company.
    ///
    /// It belongs to no reservation, and settles up to 200 invoices: those that it names, or else the oldest. An
    /// excess first reverses the write-offs of the invoices that it names, or else the company's bad debts. The rest
    /// stays as credit.
    ///
    /// Scope: `billing:write` or `hotel:manage`.
    pub fn create_payment(
        &self,
        hotel_id: &str,
        company_id: &str,
        body: &CompanyPaymentCreate,
    ) -> Request<models::CompanyEntry> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/companies/{company_id}/payments",
            &[&hotel_id, &company_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Record a refund to a company.
    ///
    /// The hotel has paid a part of the company's credit back to it; 422 for more than that credit. People need a
    /// recent sign-in.
    ///
    /// Scope: `billing:write` with `refunds:write` or `hotel:manage`.
    pub fn create_refund(
        &self,
        hotel_id: &str,
        company_id: &str,
        body: &CompanyRefundCreate,
    ) -> Request<models::CompanyEntry> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/companies/{company_id}/refunds",
            &[&hotel_id, &company_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Settle reservations with a portal or an agent.
    ///
    /// Posts one entry with the amounts that a portal has collected for these reservations, less their commission. It
    /// is offset against the account's other open items, and then against the `payout`. A difference stays open until
    /// it is paid or written off. `reverseCompanyPayment` takes the entry back. If a reservation changes later, the
    /// difference is unsettled again.
    ///
    /// Scope: `billing:write` or `hotel:manage`.
    pub fn create_settlement(
        &self,
        hotel_id: &str,
        company_id: &str,
        body: &CompanySettlementCreate,
    ) -> Request<models::CompanyEntry> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/companies/{company_id}/settlements",
            &[&hotel_id, &company_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Write off an open item of a company.
    ///
    /// A part or the rest of an invoice, or a small credit. Revenue, VAT and the invoice stay as they are, and the
    /// journal has the expense by the invoice's VAT rates. A credit note reverses it, and so does a later payment as
    /// far as it covers it. People need a recent sign-in.
    ///
    /// Scope: `refunds:write` or `hotel:manage`.
    pub fn create_write_off(
        &self,
        hotel_id: &str,
        company_id: &str,
        body: &CompanyWriteOffCreate,
    ) -> Request<models::CompanyEntry> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/companies/{company_id}/write-offs",
            &[&hotel_id, &company_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Get a company.
    ///
    /// Its details and its terms. Its account is a resource of its own.
    ///
    /// Scope: `invoices:read` or `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or
    /// `books:read` or `exports:read` or `hotel:manage`.
    pub fn get(&self, hotel_id: &str, company_id: &str) -> Request<models::Company> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/companies/{company_id}",
            &[&hotel_id, &company_id],
            json,
        )
    }

    /// Get the account of a company.
    ///
    /// Its open items by age, and the reservations with charges that are on no invoice.
    ///
    /// Scope: `invoices:read` or `billing:write` or `books:read` or `exports:read` or `hotel:manage`.
    pub fn get_account(&self, hotel_id: &str, company_id: &str) -> Request<models::CompanyAccount> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/companies/{company_id}/account",
            &[&hotel_id, &company_id],
            json,
        )
    }

    /// Get the commission of a company.
    ///
    /// It is earned on the nights of a period that are over, in rooms that were checked in, whoever pays them. It is
    /// not posted to the account. 422 for more than 5,000 reservations.
    ///
    /// Scope: `invoices:read` or `billing:write` or `books:read` or `exports:read` or `hotel:manage`.
    pub fn get_commission(
        &self,
        hotel_id: &str,
        company_id: &str,
        params: &models::GetCompanyCommissionParams,
    ) -> Request<models::CompanyCommission> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/companies/{company_id}/commission",
            &[&hotel_id, &company_id],
            json,
        )
        .query(params)
    }

    /// Get an entry of an account.
    ///
    /// An invoice, a credit note, a payment, a refund, a write-off or a reversal, with its open amount and its
    /// allocations.
    ///
    /// Scope: `invoices:read` or `billing:write` or `books:read` or `exports:read` or `hotel:manage`.
    pub fn get_entry(
        &self,
        hotel_id: &str,
        company_id: &str,
        entry_number: i64,
    ) -> Request<models::CompanyEntry> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/companies/{company_id}/entries/{entry_number}",
            &[&hotel_id, &company_id, &entry_number],
            json,
        )
    }

    /// Get the statement of a company.
    ///
    /// The opening balance, the entries of a period, and the closing balance; 422 for more than 5,000 entries.
    ///
    /// Scope: `invoices:read` or `billing:write` or `books:read` or `exports:read` or `hotel:manage`.
    pub fn get_statement(
        &self,
        hotel_id: &str,
        company_id: &str,
        params: &models::GetCompanyStatementParams,
    ) -> Request<models::CompanyStatement> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/companies/{company_id}/statement",
            &[&hotel_id, &company_id],
            json,
        )
        .query(params)
    }

    /// List the companies.
    ///
    /// By name, including those that are not active.
    ///
    /// Scope: `invoices:read` or `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or
    /// `books:read` or `exports:read` or `hotel:manage`.
    pub fn list(&self, hotel_id: &str, params: &models::ListCompaniesParams) -> Request<models::CompanyPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/companies", &[&hotel_id], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, hotel_id: &str, params: &models::ListCompaniesParams) -> Pages<models::Company> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/companies", &[&hotel_id], json)
                .query(params),
        )
    }

    /// Remove the company of a reservation.
    ///
    /// The company's charges that are on no invoice move to the booker. Repeating it changes nothing. 409 if the
    /// company has a valid invoice for the reservation: cancel that first, or set `pays` to `nothing`.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn remove_for_reservation(&self, reservation_id: &str) -> Request<()> {
        Request::new(
            self.0,
            Method::DELETE,
            "/v1/reservations/{reservation_id}/company",
            &[&reservation_id],
            nothing,
        )
    }

    /// Remove the portal of a reservation.
    ///
    /// Makes a reservation whose portal was entered by mistake one of the front desk again. The guest then owes the
    /// amount that the portal was to collect. If it has such an amount or a commission, this needs `refunds:write`.
    /// Repeating it changes nothing.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn remove_reservation_portal(&self, reservation_id: &str) -> Request<()> {
        Request::new(
            self.0,
            Method::DELETE,
            "/v1/reservations/{reservation_id}/portal",
            &[&reservation_id],
            nothing,
        )
    }

    /// Reverse a payment or a write-off of a company.
    ///
    /// For a payment, a refund or a write-off that was recorded by mistake: no money moves, and the entries that it
    /// has settled are open again. Returns the reversal. Repeating it changes nothing. People need a recent sign-in,
    /// except for a write-off.
    ///
    /// Scope: `refunds:write` or `hotel:manage`.
    pub fn reverse_payment(
        &self,
        hotel_id: &str,
        company_id: &str,
        entry_number: i64,
        body: &CompanyEntryReverse,
    ) -> Request<models::CompanyEntry> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/companies/{company_id}/entries/{entry_number}/reverse",
            &[&hotel_id, &company_id, &entry_number],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Set the company of a reservation.
    ///
    /// For a reservation that was confirmed. Its prices stay. Its charges that are on no invoice move to the
    /// company's account or back, as `pays` states, and so do later ones. Nothing is refunded. A new company brings
    /// its present commission. 409 if it would replace a company that has a valid invoice for the reservation.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn set_for_reservation(
        &self,
        reservation_id: &str,
        body: &ReservationCompanyCreate,
    ) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::PUT,
            "/v1/reservations/{reservation_id}/company",
            &[&reservation_id],
            json,
        )
        .body(body)
    }

    /// Set the portal of a reservation.
    ///
    /// Gives a confirmed reservation of the front desk, an import or a calendar feed its portal and number, or
    /// corrects them. Its rooms and prices stay, and a deposit is no longer asked for. The amounts stand until the
    /// portal states its own. 422 if another reservation has the number, or once the portal has sent the booking.
    /// Repeating it changes nothing.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn set_reservation_portal(
        &self,
        reservation_id: &str,
        body: &ReservationPortalCreate,
    ) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::PUT,
            "/v1/reservations/{reservation_id}/portal",
            &[&reservation_id],
            json,
        )
        .body(body)
    }

    /// Change a company.
    ///
    /// Its reservations keep their prices, payers and commission, and its invoices their address. A company cannot be
    /// deleted: set `active` to false.
    ///
    /// Scope: `billing:write` or `hotel:manage`.
    pub fn update(&self, hotel_id: &str, company_id: &str, body: &CompanyUpdate) -> Request<models::Company> {
        Request::new(
            self.0,
            Method::PATCH,
            "/v1/hotels/{hotel_id}/companies/{company_id}",
            &[&hotel_id, &company_id],
            json,
        )
        .body(body)
    }
}

/// The operations of the group Destinations.
#[derive(Debug, Clone, Copy)]
pub struct DestinationsApi<'c>(&'c Client);

impl DestinationsApi<'_> {
    /// List destinations.
    ///
    /// Returns the cities, regions and hotels that a text can mean, the most likely one first: the suggestions of a
    /// search box. Case and accents are ignored. The words of a hotel's name may be in any order, and may be followed
    /// by its town. The list ends after the best 100 matches.
    pub fn list(&self, params: &models::ListDestinationsParams) -> Request<models::DestinationPage> {
        Request::new(self.0, Method::GET, "/v1/destinations", &[], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, params: &models::ListDestinationsParams) -> Pages<models::Destination> {
        Pages::new(Request::new(self.0, Method::GET, "/v1/destinations", &[], json).query(params))
    }
}

/// The operations of the group Documents.
#[derive(Debug, Clone, Copy)]
pub struct DocumentsApi<'c>(&'c Client);

impl DocumentsApi<'_> {
    /// Render a document.
    ///
    /// The same template and data give the same file, byte for byte. The built-in templates (`confirmation`,
    /// `receipt`, …) are rendered by the services whose data they show. A caller with the scope `templates:manage`
    /// gets a preview of them, which is marked as one on each page; for all others they are refused (403).
    ///
    /// Scope: `documents`.
    pub fn create(&self, body: &DocumentCreate) -> Request<Vec<u8>> {
        Request::new(self.0, Method::POST, "/v1/documents", &[], bytes).keyed().body(body)
    }
}

/// The operations of the group DoorAccess.
#[derive(Debug, Clone, Copy)]
pub struct DoorAccessApi<'c>(&'c Client);

impl DoorAccessApi<'_> {
    /// List the stays that have doors.
    ///
    /// All stays that are in house, and the expected ones whose room staff has chosen, as their events have them:
    /// with rooms and times, and without guests and amounts. A [door lock](/docs/guides/door-locks) reads it at its
    /// start, and after `feed.gap`.
    ///
    /// Scope: `stays:read` or `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or
    /// `exports:read` or `hotel:manage`.
    pub fn list(
        &self,
        hotel_id: &str,
        params: &models::ListDoorAccessParams,
    ) -> Request<models::EventStayPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/door-access", &[&hotel_id], json)
            .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(
        &self,
        hotel_id: &str,
        params: &models::ListDoorAccessParams,
    ) -> Pages<models::EventStay> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/door-access", &[&hotel_id], json)
                .query(params),
        )
    }
}

/// The operations of the group Enquiries.
#[derive(Debug, Clone, Copy)]
pub struct EnquiriesApi<'c>(&'c Client);

impl EnquiriesApi<'_> {
    /// Send an enquiry.
    ///
    /// Asks the hotel for rooms that cannot be booked: because of a limit of unpaid bookings, or because they are
    /// sold out. It holds no rooms, and the guest gets no mail until staff makes an offer. Only staff can read it
    /// afterwards. 409 `too-many-enquiries` while the hotel has 10 from the IP address, 20 from the partner, 5 of
    /// those with this mailbox, or 20 from the network and no address there has two more than this one.
    ///
    /// Scope: `reservations:write`.
    pub fn create(&self, hotel_id: &str, body: &EnquiryCreate) -> Request<models::Enquiry> {
        Request::new(self.0, Method::POST, "/v1/hotels/{hotel_id}/enquiries", &[&hotel_id], json)
            .keyed()
            .body(body)
    }

    /// Dismiss enquiries.
    ///
    /// For staff. Deletes them, and sends their guests no mail.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn dismiss(&self, hotel_id: &str, body: &EnquiryDismiss) -> Request<()> {
        Request::new(self.0, Method::POST, "/v1/hotels/{hotel_id}/enquiries/dismiss", &[&hotel_id], nothing)
            .keyed()
            .body(body)
    }

    /// Get an enquiry.
    ///
    /// For staff. 404 once it is answered, dismissed or expired.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn get(&self, hotel_id: &str, enquiry_id: &str) -> Request<models::Enquiry> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/enquiries/{enquiry_id}",
            &[&hotel_id, &enquiry_id],
            json,
        )
    }

    /// List the enquiries.
    ///
    /// For staff: those that wait for an answer, the oldest first. Answer one with `POST
    /// /v1/hotels/{hotel_id}/reservations`, its `enquiry_id` and `option_until`. A hotel keeps 200; beyond that, the
    /// network with the most loses its oldest.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn list(&self, hotel_id: &str, params: &models::ListEnquiriesParams) -> Request<models::EnquiryPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/enquiries", &[&hotel_id], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, hotel_id: &str, params: &models::ListEnquiriesParams) -> Pages<models::Enquiry> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/enquiries", &[&hotel_id], json)
                .query(params),
        )
    }
}

/// The operations of the group Events.
#[derive(Debug, Clone, Copy)]
pub struct EventsApi<'c>(&'c Client);

impl EventsApi<'_> {
    /// List events.
    ///
    /// Events about the objects that you may see, oldest first and without gaps, for 30 days: your reservations with
    /// their folios, invoices and payments, your account, and the objects of your hotels that your scopes read.
    /// Events of one object are in the order in which they happened. `types` or a `hotel_id` that your token can
    /// never see get 403 with the missing scope.
    ///
    /// To follow the feed, read pages until `next_cursor` is null, then ask again with `after` set to the
    /// `last_event_id` that you got. Or send `Accept: text/event-stream`: new events are then sent as they happen
    /// (server-sent events), beginning after `Last-Event-ID` or `after`, or now. The stream ends when the access
    /// token expires: connect again with a new token and `Last-Event-ID`, and you miss nothing.
    ///
    /// Scope: `reservations:read` or `payments:read` or `invoices:read` or `hotel:read` or `rates:read` or
    /// `rooms:read` or `stays:read` or `profile` or `cluster:manage` or `hotel:write` or `rates:write` or
    /// `rooms:write` or `desk:write` or `billing:write` or `refunds:write` or `books:read` or `channel:write` or
    /// `connections:write` or `exports:read` or `hotel:manage`.
    pub fn list(&self, params: &models::ListEventsParams) -> Request<models::EventPage> {
        Request::new(self.0, Method::GET, "/v1/events", &[], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, params: &models::ListEventsParams) -> Pages<models::Event> {
        Pages::new(Request::new(self.0, Method::GET, "/v1/events", &[], json).query(params))
    }
}

/// The operations of the group Exports.
#[derive(Debug, Clone, Copy)]
pub struct ExportsApi<'c>(&'c Client);

impl ExportsApi<'_> {
    /// Export a hotel.
    ///
    /// One line for `auberge import hotels`. Its invoices continue after the last number here. It needs a recent
    /// sign-in, and is in the security log.
    ///
    /// Scope: `exports:read` or `hotel:manage`.
    pub fn get_hotel(&self, hotel_id: &str) -> Request<Vec<u8>> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/export/hotel.jsonl", &[&hotel_id], bytes)
    }

    /// Import the invoices of an export.
    ///
    /// For managers, after the reservations. Each must be unchanged, and follow the hotel's last one. Repeating it
    /// changes nothing. The body can have 16 MiB.
    ///
    /// Scope: `imports:write` or `hotel:manage`.
    pub fn import_invoice_records(&self, hotel_id: &str, body: &InvoiceRecords) -> Request<()> {
        Request::new(self.0, Method::POST, "/v1/hotels/{hotel_id}/export/invoices", &[&hotel_id], nothing)
            .keyed()
            .body(body)
    }

    /// Import the records of an export.
    ///
    /// For managers of the same hotel on another server, after its rooms. The entries of accounts come after the
    /// invoices. Records keep their ids. No mail is sent and nothing is charged. Repeating it changes nothing. The
    /// body can have 16 MiB.
    ///
    /// A hotel that has postings refuses the records of the kind `books`. Without them, the past of each record is an
    /// opening entry. Records from a release with another archive version are refused: upgrade the older server
    /// first.
    ///
    /// Scope: `imports:write` or `hotel:manage`.
    pub fn import_records(
        &self,
        hotel_id: &str,
        body: &OriginalRecords,
    ) -> Request<models::OriginalRecordsResult> {
        Request::new(self.0, Method::POST, "/v1/hotels/{hotel_id}/export/records", &[&hotel_id], json)
            .keyed()
            .body(body)
    }

    /// Export invoices.
    ///
    /// With their credit notes, the newest first, in the form that an import takes over unchanged. The first page
    /// needs a recent sign-in, and is in the security log.
    ///
    /// Scope: `exports:read` or `hotel:manage`.
    pub fn list_invoices(
        &self,
        hotel_id: &str,
        params: &models::ExportInvoicesParams,
    ) -> Request<models::InvoiceRecordPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/export/invoices", &[&hotel_id], json)
            .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_invoices_all(
        &self,
        hotel_id: &str,
        params: &models::ExportInvoicesParams,
    ) -> Pages<models::InvoiceRecord> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/export/invoices", &[&hotel_id], json)
                .query(params),
        )
    }

    /// Export records.
    ///
    /// The books, companies, guests, blocks, reservations with open options, the entries of companies' accounts and
    /// of the cash book, in this order and in the form that an import takes over. A page can be short and still have
    /// a next one. The first page needs a recent sign-in, and is in the security log.
    ///
    /// Scope: `exports:read` or `hotel:manage`.
    pub fn list_records(
        &self,
        hotel_id: &str,
        params: &models::ExportRecordsParams,
    ) -> Request<models::OriginalRecordPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/export/records", &[&hotel_id], json)
            .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_records_all(
        &self,
        hotel_id: &str,
        params: &models::ExportRecordsParams,
    ) -> Pages<models::OriginalRecord> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/export/records", &[&hotel_id], json)
                .query(params),
        )
    }

    /// Export reservations.
    ///
    /// All that were confirmed, by check-in date, with their guests, charges, payments and notes. The first page
    /// needs a recent sign-in, and is in the security log.
    ///
    /// Scope: `exports:read` or `hotel:manage`.
    pub fn list_reservations(
        &self,
        hotel_id: &str,
        params: &models::ExportReservationsParams,
    ) -> Request<models::ReservationRecordPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/export/reservations", &[&hotel_id], json)
            .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_reservations_all(
        &self,
        hotel_id: &str,
        params: &models::ExportReservationsParams,
    ) -> Pages<models::ReservationRecord> {
        Pages::new(
            Request::new(
                self.0,
                Method::GET,
                "/v1/hotels/{hotel_id}/export/reservations",
                &[&hotel_id],
                json,
            )
            .query(params),
        )
    }
}

/// The operations of the group Extras.
#[derive(Debug, Clone, Copy)]
pub struct ExtrasApi<'c>(&'c Client);

impl ExtrasApi<'_> {
    /// Add an extra.
    ///
    /// Its name must be new. A hotel has at most 20.
    ///
    /// Scope: `hotel:write` or `hotel:manage`.
    pub fn create(&self, hotel_id: &str, body: &ExtraCreate) -> Request<models::Extra> {
        Request::new(self.0, Method::POST, "/v1/hotels/{hotel_id}/extras", &[&hotel_id], json)
            .keyed()
            .body(body)
    }

    /// Remove an extra.
    ///
    /// Reservations that have it keep it.
    ///
    /// Scope: `hotel:write` or `hotel:manage`.
    pub fn delete(&self, hotel_id: &str, extra_id: &str) -> Request<()> {
        Request::new(
            self.0,
            Method::DELETE,
            "/v1/hotels/{hotel_id}/extras/{extra_id}",
            &[&hotel_id, &extra_id],
            nothing,
        )
    }

    /// Get an extra.
    ///
    /// The `ETag` is the version of the hotel.
    ///
    /// Scope: `hotel:read` or `hotel:write` or `connections:write` or `exports:read` or `hotel:manage`.
    pub fn get(&self, hotel_id: &str, extra_id: &str) -> Request<models::Extra> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/extras/{extra_id}",
            &[&hotel_id, &extra_id],
            json,
        )
    }

    /// List the extras.
    ///
    /// In the order in which guests see them.
    ///
    /// Scope: `hotel:read` or `hotel:write` or `connections:write` or `exports:read` or `hotel:manage`.
    pub fn list(&self, hotel_id: &str, params: &models::ListExtrasParams) -> Request<models::ExtraPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/extras", &[&hotel_id], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, hotel_id: &str, params: &models::ListExtrasParams) -> Pages<models::Extra> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/extras", &[&hotel_id], json)
                .query(params),
        )
    }

    /// Change an extra.
    ///
    /// It keeps its id under another name. Reservations keep the price that they have booked.
    ///
    /// Scope: `hotel:write` or `hotel:manage`.
    pub fn update(
        &self,
        hotel_id: &str,
        extra_id: &str,
        body: &ExtraUpdate,
        params: &models::UpdateExtraParams,
    ) -> Request<models::Extra> {
        Request::new(
            self.0,
            Method::PATCH,
            "/v1/hotels/{hotel_id}/extras/{extra_id}",
            &[&hotel_id, &extra_id],
            json,
        )
        .query(params)
        .body(body)
    }
}

/// The operations of the group Findings.
#[derive(Debug, Clone, Copy)]
pub struct FindingsApi<'c>(&'c Client);

impl FindingsApi<'_> {
    /// Get a finding.
    ///
    /// With the stay and the guest. If the booking was lost, they are read from the bank.
    ///
    /// Scope: `payments:read` or `cluster:manage` or `billing:write` or `refunds:write` or `books:read` or
    /// `hotel:manage`.
    pub fn get(&self, payment_id: &str) -> Request<models::Finding> {
        Request::new(self.0, Method::GET, "/v1/findings/{payment_id}", &[&payment_id], json)
    }

    /// List findings.
    ///
    /// The bank, payments and reservations are compared every hour by default, and at once after a loss of data. They
    /// differ when a group was recovered from a replica that lagged, or a backup was restored. Newest first: those of
    /// your hotels, or all for an administrator.
    ///
    /// Scope: `payments:read` or `cluster:manage` or `billing:write` or `refunds:write` or `books:read` or
    /// `hotel:manage`.
    pub fn list(&self, params: &models::ListFindingsParams) -> Request<models::FindingPage> {
        Request::new(self.0, Method::GET, "/v1/findings", &[], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, params: &models::ListFindingsParams) -> Pages<models::Finding> {
        Pages::new(Request::new(self.0, Method::GET, "/v1/findings", &[], json).query(params))
    }

    /// Email the guest of a finding.
    ///
    /// Tells a guest that their booking or payment was lost, in their language. Repeating it sends no second email.
    ///
    /// Scope: `billing:write` or `cluster:manage` or `hotel:manage`.
    pub fn mail_guest(&self, payment_id: &str) -> Request<models::Finding> {
        Request::new(self.0, Method::POST, "/v1/findings/{payment_id}/mail", &[&payment_id], json).keyed()
    }

    /// Resolve a finding.
    ///
    /// Records how staff resolved a finding that `needs_staff`. No money moves: to refund a lost booking, create a
    /// refund of its payment instead, which ends the finding. The rooms that were held for it go on sale. Repeating
    /// it changes nothing.
    ///
    /// Scope: `billing:write` or `cluster:manage` or `hotel:manage`.
    pub fn resolve(&self, payment_id: &str, body: &FindingResolve) -> Request<models::Finding> {
        Request::new(self.0, Method::POST, "/v1/findings/{payment_id}/resolve", &[&payment_id], json)
            .keyed()
            .body(body)
    }
}

/// The operations of the group Folios.
#[derive(Debug, Clone, Copy)]
pub struct FoliosApi<'c>(&'c Client);

impl FoliosApi<'_> {
    /// Agree a price.
    ///
    /// Gives a reservation, or one of its rooms, another price. Nights that are over keep theirs. `change` in the
    /// response shows the difference. With `dry_run` nothing else happens. A lower price is refunded if it was paid,
    /// and a higher one is due at the hotel. 422 if it is the present price.
    ///
    /// Scope: `desk:write` with `refunds:write` or `hotel:manage`.
    pub fn agree_price(
        &self,
        reservation_id: &str,
        body: &PriceAgreement,
        params: &models::AgreePriceParams,
    ) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/agree-price",
            &[&reservation_id],
            json,
        )
        .query(params)
        .keyed()
        .body(body)
    }

    /// Correct an amount of a portal or a former system.
    ///
    /// Posts the difference. A portal collects at most the price of its rooms and their fees, and only credit can be
    /// paid back. A `fee` or a `collected` amount closes the task `portal_amount`, and stands until the portal states
    /// another. No card is charged or refunded. A reservation without such an amount gets 409. For the money of a
    /// former system, people need a recent sign-in. Repeating it changes nothing. `If-Match` and `ETag` have the
    /// version of the reservation.
    ///
    /// Scope: `refunds:write` or `hotel:manage`.
    pub fn correct_external_amount(
        &self,
        reservation_id: &str,
        body: &ExternalAmountCorrect,
    ) -> Request<models::Folio> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/correct-external-amount",
            &[&reservation_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Give a discount.
    ///
    /// It lowers its lines and their taxes in proportion, follows them to another payer, and lapses with them. If
    /// they were paid, the balance becomes negative until staff refunds it. `If-Match` and `ETag` have the version of
    /// the reservation.
    ///
    /// Scope: `refunds:write` or `hotel:manage`.
    pub fn create_discount(
        &self,
        reservation_id: &str,
        body: &FolioDiscountCreate,
    ) -> Request<models::FolioLine> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/folio/discounts",
            &[&reservation_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Post an extra or an article to a folio.
    ///
    /// As `createFolioLine`, with the name, the price and the tax from the hotel's price list.
    ///
    /// Scope: `folio:write` or `desk:write` or `refunds:write` or `hotel:manage`.
    pub fn create_extra(&self, reservation_id: &str, body: &FolioExtraCreate) -> Request<models::FolioLine> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/folio/extras",
            &[&reservation_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Post a charge to a folio.
    ///
    /// It becomes an `incidental`: it is due at the hotel, and is no part of the reservation's `total`. With
    /// `folio:write` alone, only guests who are checked in can be charged. With `desk:write`, so can one that is
    /// `confirmed` or `checked_out`. Any other gets 409 `wrong-status`. A `reference` that you have used with other
    /// content gets 409 `line-reference-taken`. `If-Match` and `ETag` have the version of the reservation.
    ///
    /// Scope: `folio:write` or `desk:write` or `refunds:write` or `hotel:manage`.
    pub fn create_line(&self, reservation_id: &str, body: &FolioLineCreate) -> Request<models::FolioLine> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/folio/lines",
            &[&reservation_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Waive tourist tax.
    ///
    /// It covers the nights that the stay has now: post it again after an extension. Each payer of the taxes gets a
    /// `discount` line, and the response is the first. `If-Match` and `ETag` have the version of the reservation.
    ///
    /// Scope: `refunds:write` or `hotel:manage`.
    pub fn create_tax_waiver(
        &self,
        reservation_id: &str,
        body: &FolioTaxWaiverCreate,
    ) -> Request<models::FolioLine> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/folio/tax-waivers",
            &[&reservation_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Write off a balance.
    ///
    /// Posts a `write_off` line, also after a cancellation or an erasure. Revenue, taxes and invoices stay as they
    /// are. A payment that comes after all reverses it first, and `reverseFolioLine` takes it back. A company's debts
    /// are written off on its account. People need a recent sign-in. `If-Match` and `ETag` have the version of the
    /// reservation.
    ///
    /// Scope: `refunds:write` or `hotel:manage`.
    pub fn create_write_off(
        &self,
        reservation_id: &str,
        body: &WriteOffCreate,
    ) -> Request<models::FolioLine> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/write-offs",
            &[&reservation_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Explain a refund.
    ///
    /// A refund in the bank's dashboard that exceeds the payer's credit raises the balance, and is never collected
    /// automatically. This makes it a discount, or confirms that it is due again. Repeating it changes nothing.
    ///
    /// Scope: `refunds:write` or `hotel:manage`.
    pub fn explain_refund(&self, reservation_id: &str, body: &RefundExplain) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/explain-refund",
            &[&reservation_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Get the folio of a reservation.
    ///
    /// Its charges, payments and refunds. The folio is empty until the reservation is confirmed. The bearer of the
    /// secret link in a guest's mail needs no token: the link's `key` is enough. Only staff gets the lines whose
    /// payer is the guest of a room.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn get(&self, reservation_id: &str) -> Request<models::Folio> {
        Request::new(self.0, Method::GET, "/v1/reservations/{reservation_id}/folio", &[&reservation_id], json)
    }

    /// Get the bill as PDF.
    ///
    /// One payer's charges with gross prices, the payments and the balance so far, in the guest's language. It is
    /// marked as no tax document, takes no invoice number, and is also available while invoices are turned off. A
    /// hold has none.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn get_bill(&self, reservation_id: &str, params: &models::GetBillParams) -> Request<Vec<u8>> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/reservations/{reservation_id}/bill.pdf",
            &[&reservation_id],
            bytes,
        )
        .query(params)
    }

    /// Get a line of a folio.
    ///
    /// Without `reservations:read`, only your own lines are found.
    ///
    /// Scope: `folio:write` or `desk:write` or `refunds:write` or `hotel:manage`.
    pub fn get_line(&self, reservation_id: &str, line_number: i32) -> Request<models::FolioLine> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/reservations/{reservation_id}/folio/lines/{line_number}",
            &[&reservation_id, &line_number],
            json,
        )
    }

    /// List the folio lines of a hotel.
    ///
    /// Charges, payments and refunds of all reservations, by `date`; with `updated_since`, in the order in which
    /// their reservations last changed. `reservation_id` and `line_number` identify a line. Only its `invoice_id`
    /// ever changes.
    ///
    /// Scope: `invoices:read` or `billing:write` or `books:read` or `exports:read` or `hotel:manage`.
    pub fn list_lines(
        &self,
        hotel_id: &str,
        params: &models::ListFolioLinesParams,
    ) -> Request<models::FolioLinePage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/folio-lines", &[&hotel_id], json)
            .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_lines_all(
        &self,
        hotel_id: &str,
        params: &models::ListFolioLinesParams,
    ) -> Pages<models::FolioLine> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/folio-lines", &[&hotel_id], json)
                .query(params),
        )
    }

    /// Move charges to another payer.
    ///
    /// Each gets a reversal and a copy with `moved_from_line_number`. Payments, and charges on a valid invoice,
    /// cannot move. Discounts go with their charges. A payer who has paid for the charges is then owed that money: it
    /// is refunded only when staff refunds the payment. 409 `not-payable` while a payment is open. Repeating it
    /// changes nothing. `If-Match` and `ETag` have the version of the reservation.
    ///
    /// Scope: `billing:write` or `hotel:manage`.
    pub fn move_lines(&self, reservation_id: &str, body: &FolioLinesMove) -> Request<models::Folio> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/folio/move-lines",
            &[&reservation_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Reverse a line of a folio.
    ///
    /// Appends the opposite of an incidental, a discount, a waiver or a write-off, and returns the new line; other
    /// lines get 409 `not-reversible`. Without `desk:write`, only your own lines can be reversed, and a write-off
    /// needs `refunds:write`. Repeating it changes nothing. `If-Match` and `ETag` have the version of the
    /// reservation.
    ///
    /// Scope: `folio:write` or `desk:write` or `refunds:write` or `hotel:manage`.
    pub fn reverse_line(
        &self,
        reservation_id: &str,
        line_number: i32,
        body: Option<&CorrectionReason>,
    ) -> Request<models::FolioLine> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/folio/lines/{line_number}/reverse",
            &[&reservation_id, &line_number],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Set the payers of new charges.
    ///
    /// For example, the booker pays the rooms, and each guest their own minibar. With `move_lines`, the charges so
    /// far are moved as by `moveFolioLines`. `If-Match` and `ETag` have the version of the reservation.
    ///
    /// Scope: `billing:write` or `hotel:manage`.
    pub fn set_routing(&self, reservation_id: &str, body: &FolioRoutingCreate) -> Request<models::Folio> {
        Request::new(
            self.0,
            Method::PUT,
            "/v1/reservations/{reservation_id}/folio/routing",
            &[&reservation_id],
            json,
        )
        .body(body)
    }

    /// Split a charge.
    ///
    /// An incidental or a fee is reversed, and two lines with `split_from_line_number` share its amount, its taxes
    /// and its discounts. A night or an extra stays whole and needs another `payer`: two lines of the kind `share`
    /// pass `amount` to that payer, up to what its discounts have left. They follow the charge and lapse with it, and
    /// reversing either takes both back. Other lines, and those on a valid invoice, get 409 `not-splittable`. Nothing
    /// is refunded, as with `moveFolioLines`. `If-Match` and `ETag` have the version of the reservation.
    ///
    /// Scope: `billing:write` or `hotel:manage`.
    pub fn split_line(
        &self,
        reservation_id: &str,
        line_number: i32,
        body: &FolioLineSplit,
    ) -> Request<models::Folio> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/folio/lines/{line_number}/split",
            &[&reservation_id, &line_number],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Waive unpaid fees.
    ///
    /// The folio gets a negative fee for the part of cancellation and no-show fees that is not paid. Repeating it
    /// changes nothing.
    ///
    /// Scope: `refunds:write` or `hotel:manage`.
    pub fn waive_fees(&self, reservation_id: &str) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/waive-fees",
            &[&reservation_id],
            json,
        )
        .keyed()
    }
}

/// The operations of the group FrontDesk.
#[derive(Debug, Clone, Copy)]
pub struct FrontDeskApi<'c>(&'c Client);

impl FrontDeskApi<'_> {
    /// Check a guest in.
    ///
    /// Checks in all rooms whose time has come: from the beginning of their check-in date to 11:00 on their check-out
    /// date, the hotel's local time; otherwise 409 `wrong-day` with `from` and `until`. `warnings` says if a room is
    /// dirty, still occupied or missing.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn check_in(&self, reservation_id: &str) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/check-in",
            &[&reservation_id],
            json,
        )
        .keyed()
    }

    /// Check a guest out.
    ///
    /// Checks out all rooms that are in house. Before the last night it is an early departure: the nights from
    /// `departed_on` on are released and taken off the folio, with their tourist taxes. They incur the fee of the
    /// cancellation policy, unless the body sets another. The rest is refunded at the end of the hotel's day. After
    /// the stay, a confirmed reservation can be checked out too: its check-in was not recorded. `warnings` has the
    /// code `open_balance` if an amount is still due. A guest who is still checked in after the day of departure gets
    /// 409 `overstayed`: extend the stay first, or send `keep_price`.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn check_out(
        &self,
        reservation_id: &str,
        body: Option<&ReservationCheckOut>,
        params: &models::CheckOutParams,
    ) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/check-out",
            &[&reservation_id],
            json,
        )
        .query(params)
        .keyed()
        .body(body)
    }

    /// Get the emergency list as PDF.
    ///
    /// For working while the server is down: the guests in house, the next departures and the arrivals of the next
    /// three days, with their rooms, phone numbers and balances, and the state of each room. Set the hotel's
    /// `emergency_list_time` to have it mailed daily. With the numbers of many guests, it needs a recent sign-in.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn get_emergency_list(&self, hotel_id: &str) -> Request<Vec<u8>> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/emergency-list.pdf", &[&hotel_id], bytes)
    }

    /// Get the night audit.
    ///
    /// A business day ends by itself, at the hotel's `day_end_time`. This lists the decisions that are left: guests
    /// who have neither arrived nor left, stays without a room, unpaid amounts, missing invoices and overbooked
    /// nights.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn get_night_audit(&self, hotel_id: &str) -> Request<models::NightAudit> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/night-audit", &[&hotel_id], json)
    }

    /// Get the guest register as CSV.
    ///
    /// One file with the entries of `listRegister`, and a row for each person.
    ///
    /// Scope: `desk:write` or `exports:read` or `hotel:manage`.
    pub fn get_register_csv(
        &self,
        hotel_id: &str,
        params: &models::GetRegisterCsvParams,
    ) -> Request<Vec<u8>> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/register.csv", &[&hotel_id], bytes)
            .query(params)
    }

    /// Get the tape chart.
    ///
    /// The confirmed stays of at most 62 nights, in their rooms, and those of open options.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn get_tape_chart(
        &self,
        hotel_id: &str,
        params: &models::GetTapeChartParams,
    ) -> Request<models::TapeChart> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/tape-chart", &[&hotel_id], json)
            .query(params)
    }

    /// List the arrivals of a date.
    ///
    /// The stays with this check-in date, one for each room. Those whose guests have arrived, or have left again, are
    /// included.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn list_arrivals(
        &self,
        hotel_id: &str,
        params: &models::ListArrivalsParams,
    ) -> Request<models::HotelStayPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/arrivals", &[&hotel_id], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_arrivals_all(
        &self,
        hotel_id: &str,
        params: &models::ListArrivalsParams,
    ) -> Pages<models::HotelStay> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/arrivals", &[&hotel_id], json)
                .query(params),
        )
    }

    /// List the departures of a date.
    ///
    /// The stays with this date of departure, one for each room. Early departures are included.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn list_departures(
        &self,
        hotel_id: &str,
        params: &models::ListDeparturesParams,
    ) -> Request<models::HotelStayPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/departures", &[&hotel_id], json)
            .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_departures_all(
        &self,
        hotel_id: &str,
        params: &models::ListDeparturesParams,
    ) -> Pages<models::HotelStay> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/departures", &[&hotel_id], json)
                .query(params),
        )
    }

    /// List unpaid deposits.
    ///
    /// Confirmed reservations with a `payment.deposit`, by its due date. Record a transfer with `POST /v1/payments`,
    /// its `amount` and the payment method `bank_transfer`. An overdue deposit cancels nothing.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn list_deposits(
        &self,
        hotel_id: &str,
        params: &models::ListDepositsParams,
    ) -> Request<models::ReservationPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/deposits", &[&hotel_id], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_deposits_all(
        &self,
        hotel_id: &str,
        params: &models::ListDepositsParams,
    ) -> Pages<models::Reservation> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/deposits", &[&hotel_id], json)
                .query(params),
        )
    }

    /// List the in-house guests of a date.
    ///
    /// For today, the stays that are checked in now: with those who leave today or stay past their departure, and
    /// without those who have not arrived. For another date, the stays that include its night.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn list_in_house(
        &self,
        hotel_id: &str,
        params: &models::ListInHouseParams,
    ) -> Request<models::HotelStayPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/in-house", &[&hotel_id], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_in_house_all(
        &self,
        hotel_id: &str,
        params: &models::ListInHouseParams,
    ) -> Pages<models::HotelStay> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/in-house", &[&hotel_id], json)
                .query(params),
        )
    }

    /// List open options.
    ///
    /// The holds that staff has made with `option_until`, by that date. Confirm one to accept it for the guest, and
    /// cancel it to release its rooms.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn list_options(
        &self,
        hotel_id: &str,
        params: &models::ListOptionsParams,
    ) -> Request<models::ReservationPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/options", &[&hotel_id], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_options_all(
        &self,
        hotel_id: &str,
        params: &models::ListOptionsParams,
    ) -> Pages<models::Reservation> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/options", &[&hotel_id], json)
                .query(params),
        )
    }

    /// List overdue arrivals.
    ///
    /// For the night audit: the stays with a check-in in the 60 days before the date that are still expected. They
    /// stay so until staff checks them in or, after their last night, out, marks them as no-shows, or cancels them.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn list_overdue_arrivals(
        &self,
        hotel_id: &str,
        params: &models::ListOverdueArrivalsParams,
    ) -> Request<models::HotelStayPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/overdue-arrivals", &[&hotel_id], json)
            .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_overdue_arrivals_all(
        &self,
        hotel_id: &str,
        params: &models::ListOverdueArrivalsParams,
    ) -> Pages<models::HotelStay> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/overdue-arrivals", &[&hotel_id], json)
                .query(params),
        )
    }

    /// List unpaid payment links.
    ///
    /// Reservations with a `payment.open_request`, by check-in date: a charge has failed or needs the guest, or staff
    /// has sent a link.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn list_payment_requests(
        &self,
        hotel_id: &str,
        params: &models::ListPaymentRequestsParams,
    ) -> Request<models::ReservationPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/payment-requests", &[&hotel_id], json)
            .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_payment_requests_all(
        &self,
        hotel_id: &str,
        params: &models::ListPaymentRequestsParams,
    ) -> Pages<models::Reservation> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/payment-requests", &[&hotel_id], json)
                .query(params),
        )
    }

    /// List the guest register.
    ///
    /// The registered stays that begin in a period of at most two years, by their date of arrival. Stays that were
    /// cancelled or did not come have no entry. Numbers of documents, and the addresses of many people, need a recent
    /// sign-in and are in the security log.
    ///
    /// Scope: `desk:write` or `exports:read` or `hotel:manage`.
    pub fn list_register(
        &self,
        hotel_id: &str,
        params: &models::ListRegisterParams,
    ) -> Request<models::RegisterEntryPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/register", &[&hotel_id], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_register_all(
        &self,
        hotel_id: &str,
        params: &models::ListRegisterParams,
    ) -> Pages<models::RegisterEntry> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/register", &[&hotel_id], json)
                .query(params),
        )
    }

    /// Mark a reservation as a no-show.
    ///
    /// For all rooms that are still expected, from the time of their check-in date at which check-in begins. Incurs
    /// the cancellation fee at that time, and releases the rooms. The rest is refunded at the end of the day, because
    /// until then the no-show can be undone.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn no_show(&self, reservation_id: &str) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/no-show",
            &[&reservation_id],
            json,
        )
        .keyed()
    }

    /// Send a guest the keys.
    ///
    /// Mails the hotel's text on keys and door codes (`mail_texts`) now, or once more. Otherwise it is mailed from
    /// two days before arrival, once the stay is paid or guaranteed. Until then the night audit has the task
    /// `keys_withheld` on the day of arrival. 422 if the hotel has no such text, or the guest has no address.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn send_keys(&self, reservation_id: &str) -> Request<()> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/send-keys",
            &[&reservation_id],
            nothing,
        )
        .keyed()
    }

    /// Undo a check-in.
    ///
    /// Allowed until the hotel's day ends (`day_end_time`). The reservation is confirmed again. Repeating it changes
    /// nothing.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn undo_check_in(&self, reservation_id: &str) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::DELETE,
            "/v1/reservations/{reservation_id}/check-in",
            &[&reservation_id],
            json,
        )
    }

    /// Undo a check-out.
    ///
    /// Allowed until the hotel's day ends (`day_end_time`). The guest is checked in again, or expected if there was
    /// no check-in. Nights that an early departure released are taken again if they are free; otherwise 409
    /// `sold-out` with the `night`, and nothing changes.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn undo_check_out(&self, reservation_id: &str) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::DELETE,
            "/v1/reservations/{reservation_id}/check-out",
            &[&reservation_id],
            json,
        )
    }

    /// Undo a no-show.
    ///
    /// Allowed until the hotel's day ends (`day_end_time`). The reservation is confirmed again, and nothing is kept
    /// or refunded. Its nights are taken again if they are free; otherwise 409 `sold-out` with the `night`, and
    /// nothing changes.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn undo_no_show(&self, reservation_id: &str) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::DELETE,
            "/v1/reservations/{reservation_id}/no-show",
            &[&reservation_id],
            json,
        )
    }
}

/// The operations of the group Groups.
#[derive(Debug, Clone, Copy)]
pub struct GroupsApi<'c>(&'c Client);

impl GroupsApi<'_> {
    /// Get a group.
    ///
    /// Its leader, its replicas, and any problems.
    ///
    /// Scope: `cluster:read` or `cluster:manage`.
    pub fn get(&self, service: &str, shard: i32) -> Request<models::ClusterGroup> {
        Request::new(self.0, Method::GET, "/v1/cluster/groups/{service}/{shard}", &[&service, &shard], json)
    }

    /// List groups.
    ///
    /// All groups with their replicas, sorted by name.
    ///
    /// Scope: `cluster:read` or `cluster:manage`.
    pub fn list(&self, params: &models::ListGroupsParams) -> Request<models::ClusterGroupPage> {
        Request::new(self.0, Method::GET, "/v1/cluster/groups", &[], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, params: &models::ListGroupsParams) -> Pages<models::ClusterGroup> {
        Pages::new(Request::new(self.0, Method::GET, "/v1/cluster/groups", &[], json).query(params))
    }

    /// Recover a group from one replica.
    ///
    /// For a group whose majority is lost permanently: the replica on this node becomes the only voter, and the group
    /// grows from there. Entries that this replica does not have are lost. Refused while a majority can be reached,
    /// and, unless it is forced, while another replica that can be reached has more entries.
    ///
    /// Scope: `cluster:manage`.
    pub fn recover(&self, service: &str, shard: i32, body: &GroupRecover) -> Request<models::ClusterGroup> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/cluster/groups/{service}/{shard}/recover",
            &[&service, &shard],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Release a parked row.
    ///
    /// Retries a parked row of a group's outbox, or drops it permanently.
    ///
    /// Scope: `cluster:manage`.
    pub fn release_parked(
        &self,
        service: &str,
        shard: i32,
        row: i64,
        body: &ParkedRowRelease,
    ) -> Request<()> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/cluster/groups/{service}/{shard}/parked/{row}",
            &[&service, &shard, &row],
            nothing,
        )
        .keyed()
        .body(body)
    }

    /// Skip a log entry.
    ///
    /// For a group that has stopped because an entry causes a panic: all replicas skip the failing turn, and go on. A
    /// skipped command has no effect, a skipped timer does not fire, and a skipped message or result of an effect is
    /// parked. 404 unless a replica has stopped at this entry; 409 if another replica has applied it.
    ///
    /// Scope: `cluster:manage`.
    pub fn skip_entry(&self, service: &str, shard: i32, index: i64) -> Request<()> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/cluster/groups/{service}/{shard}/entries/{index}/skip",
            &[&service, &shard, &index],
            nothing,
        )
        .keyed()
    }

    /// Unpin a group.
    ///
    /// Automatic balancing does not undo an operator's move until its group is unpinned.
    ///
    /// Scope: `cluster:manage`.
    pub fn unpin(&self, service: &str, shard: i32) -> Request<models::ClusterBalancing> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/cluster/groups/{service}/{shard}/unpin",
            &[&service, &shard],
            json,
        )
        .keyed()
    }
}

/// The operations of the group GuestTokens.
#[derive(Debug, Clone, Copy)]
pub struct GuestTokensApi<'c>(&'c Client);

impl GuestTokensApi<'_> {
    /// Create a guest's token.
    ///
    /// It needs no credentials, and stores nothing. For an hour, the token books at this hotel with the limits of a
    /// visitor of the website, and pays, reads, changes and cancels the bookings that it has made. 403 for a page
    /// whose origin is not in the hotel's `website_origins`.
    ///
    /// The reply is a secret, so `Idempotency-Key` is refused.
    pub fn create(&self, body: &GuestTokenCreate) -> Request<models::GuestToken> {
        Request::new(self.0, Method::POST, "/v1/guest-tokens", &[], json).body(body)
    }
}

/// The operations of the group Guests.
#[derive(Debug, Clone, Copy)]
pub struct GuestsApi<'c>(&'c Client);

impl GuestsApi<'_> {
    /// Add a guest.
    ///
    /// For a guest who has no reservation yet. A reservation gets its record by itself when it is confirmed.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn create(&self, hotel_id: &str, body: &GuestRecordCreate) -> Request<models::GuestRecord> {
        Request::new(self.0, Method::POST, "/v1/hotels/{hotel_id}/guests", &[&hotel_id], json)
            .keyed()
            .body(body)
    }

    /// Add a note about a guest.
    ///
    /// Staff sees it with each of the guest's reservations. A guest has at most 100 notes.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn create_note(
        &self,
        hotel_id: &str,
        guest_id: &str,
        body: &NoteCreate,
    ) -> Request<models::GuestNote> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/guests/{guest_id}/notes",
            &[&hotel_id, &guest_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Remove a note about a guest.
    ///
    /// Repeating it changes nothing.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn delete_note(&self, hotel_id: &str, guest_id: &str, note_id: &str) -> Request<()> {
        Request::new(
            self.0,
            Method::DELETE,
            "/v1/hotels/{hotel_id}/guests/{guest_id}/notes/{note_id}",
            &[&hotel_id, &guest_id, &note_id],
            nothing,
        )
    }

    /// Get a guest.
    ///
    /// The id of a record that was merged into another one returns that one, with its own `id`.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn get(&self, hotel_id: &str, guest_id: &str) -> Request<models::GuestRecord> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/guests/{guest_id}",
            &[&hotel_id, &guest_id],
            json,
        )
    }

    /// Get a note about a guest.
    ///
    /// 404 once it is removed.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn get_note(&self, hotel_id: &str, guest_id: &str, note_id: &str) -> Request<models::GuestNote> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/guests/{guest_id}/notes/{note_id}",
            &[&hotel_id, &guest_id, &note_id],
            json,
        )
    }

    /// List or find guests.
    ///
    /// Without `q`, all guests by name. A page of a search can be short and still have a next page.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn list(&self, hotel_id: &str, params: &models::ListGuestsParams) -> Request<models::GuestItemPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/guests", &[&hotel_id], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, hotel_id: &str, params: &models::ListGuestsParams) -> Pages<models::GuestItem> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/guests", &[&hotel_id], json)
                .query(params),
        )
    }

    /// List the notes about a guest.
    ///
    /// The oldest first.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn list_notes(
        &self,
        hotel_id: &str,
        guest_id: &str,
        params: &models::ListGuestNotesParams,
    ) -> Request<models::GuestNotePage> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/guests/{guest_id}/notes",
            &[&hotel_id, &guest_id],
            json,
        )
        .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_notes_all(
        &self,
        hotel_id: &str,
        guest_id: &str,
        params: &models::ListGuestNotesParams,
    ) -> Pages<models::GuestNote> {
        Pages::new(
            Request::new(
                self.0,
                Method::GET,
                "/v1/hotels/{hotel_id}/guests/{guest_id}/notes",
                &[&hotel_id, &guest_id],
                json,
            )
            .query(params),
        )
    }

    /// List the reservations of a guest.
    ///
    /// Those that the guest has made or has a room in, the latest check-out first.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn list_reservations(
        &self,
        hotel_id: &str,
        guest_id: &str,
        params: &models::ListGuestReservationsParams,
    ) -> Request<models::ReservationPage> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/guests/{guest_id}/reservations",
            &[&hotel_id, &guest_id],
            json,
        )
        .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_reservations_all(
        &self,
        hotel_id: &str,
        guest_id: &str,
        params: &models::ListGuestReservationsParams,
    ) -> Pages<models::Reservation> {
        Pages::new(
            Request::new(
                self.0,
                Method::GET,
                "/v1/hotels/{hotel_id}/guests/{guest_id}/reservations",
                &[&hotel_id, &guest_id],
                json,
            )
            .query(params),
        )
    }

    /// Merge a duplicate into a guest.
    ///
    /// The reservations and notes of the duplicate move to the guest, whose details keep their values and get those
    /// that they lack. The id of the duplicate then stands for the guest. It cannot be undone, and repeating it
    /// changes nothing. 422 if the duplicate has more than 200 reservations: merge the other way round.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn merge(&self, hotel_id: &str, guest_id: &str, body: &GuestMerge) -> Request<models::GuestRecord> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/guests/{guest_id}/merge",
            &[&hotel_id, &guest_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Change a guest.
    ///
    /// The guest's reservations keep their own contact details, to which their mails are sent.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn update(
        &self,
        hotel_id: &str,
        guest_id: &str,
        body: &GuestRecordUpdate,
    ) -> Request<models::GuestRecord> {
        Request::new(
            self.0,
            Method::PATCH,
            "/v1/hotels/{hotel_id}/guests/{guest_id}",
            &[&hotel_id, &guest_id],
            json,
        )
        .body(body)
    }
}

/// The operations of the group Hotels.
#[derive(Debug, Clone, Copy)]
pub struct HotelsApi<'c>(&'c Client);

impl HotelsApi<'_> {
    /// Close the lost period.
    ///
    /// Confirms that the changes of the night audit's `lost_period` have been entered. The business days that are
    /// over then close for good, and the cards that have waited are charged. With `data_lost`, it needs
    /// `hotel:write`. Without a lost period it changes nothing.
    ///
    /// Scope: `hotel:write` or `billing:write` or `hotel:manage`.
    pub fn close_lost_period(&self, hotel_id: &str) -> Request<()> {
        Request::new(self.0, Method::POST, "/v1/hotels/{hotel_id}/lost-period/close", &[&hotel_id], nothing)
            .keyed()
    }

    /// Create a hotel.
    ///
    /// With its room types and rate plans. The id follows from the `reference`, which must be new: 409
    /// `reference-taken` otherwise.
    ///
    /// Scope: `hotel:write` or `hotel:manage`.
    pub fn create(&self, body: &HotelCreate) -> Request<models::Hotel> {
        Request::new(self.0, Method::POST, "/v1/hotels", &[], json).keyed().body(body)
    }

    /// Get a hotel.
    ///
    /// With all of its room types and rate plans, including those that are off sale.
    ///
    /// Scope: `hotel:read` or `hotel:write` or `connections:write` or `exports:read` or `hotel:manage`.
    pub fn get(&self, hotel_id: &str) -> Request<models::Hotel> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}", &[&hotel_id], json)
    }

    /// Get the progress of a change of taxes.
    ///
    /// After a hotel's taxes have changed, its reservations get the new rates in batches. Each one that changes has
    /// its usual events.
    ///
    /// Scope: `hotel:read` or `hotel:write` or `connections:write` or `exports:read` or `hotel:manage`.
    pub fn get_tax_change(&self, hotel_id: &str) -> Request<models::TaxChange> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/tax-change", &[&hotel_id], json)
    }

    /// Import hotels.
    ///
    /// Creates or updates the hotel with the `reference` of each item, at most 200 or 1 MiB. The response has one
    /// result for each; an item that fails does not affect the others and can be retried. Instead of an array, the
    /// body may have one JSON object on each line (NDJSON, `application/x-ndjson`).
    ///
    /// Scope: `hotel:write` or `hotel:manage`.
    pub fn import_all(&self, body: &Vec<models::HotelCreate>) -> Request<models::ImportResults> {
        Request::new(self.0, Method::POST, "/v1/hotels/import", &[], json).keyed().body(body)
    }

    /// List your hotels.
    ///
    /// Those that your token names, with any scope of a hotel. Sorted by id, including those that cannot be booked.
    /// Their settings are in `getHotel`.
    ///
    /// Scope: `hotel:read` or `rates:read` or `promotions:read` or `rooms:read` or `stays:read` or
    /// `reservations:read` or `payments:read` or `folio:write` or `invoices:read` or `reports:read` or `feeds:read`
    /// or `imports:write` or `privacy:write` or `staff:read` or `bank_details:write` or `hotel:write` or
    /// `rates:write` or `rooms:write` or `desk:write` or `billing:write` or `refunds:write` or `books:read` or
    /// `channel:write` or `feeds:write` or `connections:write` or `exports:read` or `hotel:manage` or `staff:write`.
    pub fn list(&self, params: &models::ListHotelsParams) -> Request<models::HotelSummaryPage> {
        Request::new(self.0, Method::GET, "/v1/hotels", &[], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, params: &models::ListHotelsParams) -> Pages<models::HotelSummary> {
        Pages::new(Request::new(self.0, Method::GET, "/v1/hotels", &[], json).query(params))
    }

    /// Report missing data.
    ///
    /// States that the night audit's `lost_period` was not only an outage, as when an earlier disk was put back.
    /// Invoices and receipts begin a new series of numbers. Enter the missing data, and then close the period.
    /// Without a lost period it changes nothing.
    ///
    /// Scope: `hotel:write` or `billing:write` or `hotel:manage`.
    pub fn report_missing_data(&self, hotel_id: &str) -> Request<()> {
        Request::new(self.0, Method::POST, "/v1/hotels/{hotel_id}/lost-period/report", &[&hotel_id], nothing)
            .keyed()
    }

    /// Review a surge of reservations.
    ///
    /// Cancels or keeps reservations from the night audit's `surge_reservation_ids`. A cancellation has no fee, its
    /// guest is notified, and `reinstateReservation` takes it back. Reservations that are not in that list, for
    /// example because they were paid since, stay as they are.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn review_surge(&self, hotel_id: &str, body: &SurgeReview) -> Request<()> {
        Request::new(self.0, Method::POST, "/v1/hotels/{hotel_id}/surge/review", &[&hotel_id], nothing)
            .keyed()
            .body(body)
    }

    /// Change a hotel.
    ///
    /// Its reference and its currency cannot be changed. Rate plans follow the seasons and terms that they name. New
    /// taxes also apply to the open nights and extras of existing reservations, within about a minute: see
    /// `getTaxChange`.
    ///
    /// Scope: `hotel:write` or `hotel:manage`.
    pub fn update(
        &self,
        hotel_id: &str,
        body: &HotelUpdate,
        params: &models::UpdateHotelParams,
    ) -> Request<models::Hotel> {
        Request::new(self.0, Method::PATCH, "/v1/hotels/{hotel_id}", &[&hotel_id], json)
            .query(params)
            .body(body)
    }
}

/// The operations of the group Housekeeping.
#[derive(Debug, Clone, Copy)]
pub struct HousekeepingApi<'c>(&'c Client);

impl HousekeepingApi<'_> {
    /// Close a fault of a room.
    ///
    /// Without `desk:write`, only your own can be closed. Repeating it changes nothing.
    ///
    /// Scope: `rooms:write` or `hotel:manage`.
    pub fn close_room_fault(&self, hotel_id: &str, room_id: &str, body: &RoomFaultReport) -> Request<()> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/rooms/{room_id}/close-fault",
            &[&hotel_id, &room_id],
            nothing,
        )
        .keyed()
        .body(body)
    }

    /// Get the head counts of a night.
    ///
    /// The people in each room, with their cots, meals and extras. The breakfast list of a morning is that of the
    /// night before.
    ///
    /// Scope: `rooms:read` or `hotel:write` or `rooms:write` or `desk:write` or `exports:read` or `hotel:manage`.
    pub fn get_head_counts(
        &self,
        hotel_id: &str,
        params: &models::GetHeadCountsParams,
    ) -> Request<models::HeadCounts> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/head-counts", &[&hotel_id], json)
            .query(params)
    }

    /// Get the minibar of a room.
    ///
    /// The articles, and the stays that can be charged for them. It names no guest and no reservation.
    ///
    /// Scope: `rooms:write` or `hotel:manage`.
    pub fn get_minibar(&self, hotel_id: &str, room_id: &str) -> Request<models::Minibar> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/rooms/{room_id}/minibar",
            &[&hotel_id, &room_id],
            json,
        )
    }

    /// List the faults of rooms.
    ///
    /// Those that are open, by the number of their room.
    ///
    /// Scope: `rooms:read` or `hotel:write` or `rooms:write` or `desk:write` or `exports:read` or `hotel:manage`.
    pub fn list_room_faults(
        &self,
        hotel_id: &str,
        params: &models::ListRoomFaultsParams,
    ) -> Request<models::RoomFaultPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/room-faults", &[&hotel_id], json)
            .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_room_faults_all(
        &self,
        hotel_id: &str,
        params: &models::ListRoomFaultsParams,
    ) -> Pages<models::RoomFault> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/room-faults", &[&hotel_id], json)
                .query(params),
        )
    }

    /// Post articles of a minibar.
    ///
    /// Charges them to a stay at their listed prices, all or none. Send an `Idempotency-Key`, so that a retry does
    /// not charge twice.
    ///
    /// Scope: `rooms:write` or `hotel:manage`.
    pub fn post_minibar(
        &self,
        hotel_id: &str,
        room_id: &str,
        body: &MinibarPosting,
    ) -> Request<models::Minibar> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/rooms/{room_id}/minibar/post",
            &[&hotel_id, &room_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Report a fault of a room.
    ///
    /// The front desk sees it among its tasks. The room stays on sale, and has at most 10 faults. Repeating it
    /// changes nothing.
    ///
    /// Scope: `rooms:write` or `hotel:manage`.
    pub fn report_room_fault(&self, hotel_id: &str, room_id: &str, body: &RoomFaultReport) -> Request<()> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/rooms/{room_id}/report-fault",
            &[&hotel_id, &room_id],
            nothing,
        )
        .keyed()
        .body(body)
    }

    /// Reverse an article of a minibar.
    ///
    /// 409 `not-reversible` unless its line is `reversible`. The front desk corrects others with `reverseFolioLine`.
    ///
    /// Scope: `rooms:write` or `hotel:manage`.
    pub fn reverse_minibar_line(
        &self,
        hotel_id: &str,
        room_id: &str,
        line_number: i32,
        body: &MinibarReversal,
    ) -> Request<models::Minibar> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/rooms/{room_id}/minibar/lines/{line_number}/reverse",
            &[&hotel_id, &room_id, &line_number],
            json,
        )
        .keyed()
        .body(body)
    }
}

/// The operations of the group Invoices.
#[derive(Debug, Clone, Copy)]
pub struct InvoicesApi<'c>(&'c Client);

impl InvoicesApi<'_> {
    /// Cancel an invoice with a credit note.
    ///
    /// Its charges can then be invoiced again, for example with another address. No money is refunded, and the folio
    /// does not change. Repeating it returns the same credit note.
    ///
    /// Scope: `billing:write` or `hotel:manage`.
    pub fn cancel(&self, invoice_id: &str) -> Request<models::Invoice> {
        Request::new(self.0, Method::POST, "/v1/invoices/{invoice_id}/credit-note", &[&invoice_id], json)
            .keyed()
    }

    /// Issue an invoice.
    ///
    /// It has the charges of one `payer`, or some of them. With days to pay, its open amount is neither asked of the
    /// guest nor charged to the saved card; record its `bank_transfer` with `POST /v1/payments`. It replaces the
    /// `simplified` invoices of these charges, which get credit notes, and is mailed to its payer. Without a `vat_id`
    /// of the hotel it is a plain bill.
    ///
    /// Scope: `billing:write` or `hotel:manage`.
    pub fn create(&self, reservation_id: &str, body: &InvoiceCreate) -> Request<models::Invoice> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/invoices",
            &[&reservation_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Get an invoice or a credit note.
    ///
    /// Returns it as data. It is also available as PDF and as XML.
    ///
    /// Scope: `invoices:read` or `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or
    /// `books:read` or `exports:read` or `hotel:manage`.
    pub fn get(&self, invoice_id: &str) -> Request<models::Invoice> {
        Request::new(self.0, Method::GET, "/v1/invoices/{invoice_id}", &[&invoice_id], json)
    }

    /// Get an invoice as PDF.
    ///
    /// A PDF/A-3 with the XML inside (Factur-X, ZUGFeRD; profile EN 16931).
    ///
    /// Scope: `invoices:read` or `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or
    /// `books:read` or `exports:read` or `hotel:manage`.
    pub fn get_document(&self, invoice_id: &str) -> Request<Vec<u8>> {
        Request::new(self.0, Method::GET, "/v1/invoices/{invoice_id}/invoice.pdf", &[&invoice_id], bytes)
    }

    /// Get the charges without an invoice.
    ///
    /// For staff: each payer's sum, and the detail without which its invoice is withheld. Set the hotel's `vat_id`,
    /// or call `createInvoice` with a `buyer`.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn get_uninvoiced_charges(&self, reservation_id: &str) -> Request<models::UninvoicedCharges> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/reservations/{reservation_id}/uninvoiced-charges",
            &[&reservation_id],
            json,
        )
    }

    /// Get an invoice as XML.
    ///
    /// EN 16931, in the syntax UN/CEFACT Cross Industry Invoice. It is not found unless the invoice `has_xml`.
    ///
    /// Scope: `invoices:read` or `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or
    /// `books:read` or `exports:read` or `hotel:manage`.
    pub fn get_xml(&self, invoice_id: &str) -> Request<Vec<u8>> {
        Request::new(self.0, Method::GET, "/v1/invoices/{invoice_id}/invoice.xml", &[&invoice_id], bytes)
    }

    /// List the invoices of a hotel.
    ///
    /// With their credit notes, the newest first; with `updated_since`, the latest change first.
    ///
    /// Scope: `invoices:read` or `billing:write` or `books:read` or `exports:read` or `hotel:manage`.
    pub fn list(&self, hotel_id: &str, params: &models::ListInvoicesParams) -> Request<models::InvoicePage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/invoices", &[&hotel_id], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, hotel_id: &str, params: &models::ListInvoicesParams) -> Pages<models::Invoice> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/invoices", &[&hotel_id], json)
                .query(params),
        )
    }

    /// List the invoices of a reservation.
    ///
    /// With their credit notes, in the order of their issue.
    ///
    /// Scope: `invoices:read` or `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or
    /// `books:read` or `exports:read` or `hotel:manage`.
    pub fn list_for_reservation(
        &self,
        reservation_id: &str,
        params: &models::ListReservationInvoicesParams,
    ) -> Request<models::InvoicePage> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/reservations/{reservation_id}/invoices",
            &[&reservation_id],
            json,
        )
        .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_for_reservation_all(
        &self,
        reservation_id: &str,
        params: &models::ListReservationInvoicesParams,
    ) -> Pages<models::Invoice> {
        Pages::new(
            Request::new(
                self.0,
                Method::GET,
                "/v1/reservations/{reservation_id}/invoices",
                &[&reservation_id],
                json,
            )
            .query(params),
        )
    }

    /// List reservations without an invoice.
    ///
    /// Reservations that are over, and whose guests have charges that are not invoiced automatically: imported ones,
    /// those that ended before the hotel was moved to this server, those of erased guests, and those whose invoice
    /// would have lacked the hotel's `vat_id` or a required address. The oldest come first. `getUninvoicedCharges`
    /// names the detail. Call `createInvoice` for each payer; after an erasure, without a `buyer`. The list is empty
    /// while invoices are turned off.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn list_uninvoiced_reservations(
        &self,
        hotel_id: &str,
        params: &models::ListUninvoicedReservationsParams,
    ) -> Request<models::ReservationPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/uninvoiced-reservations", &[&hotel_id], json)
            .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_uninvoiced_reservations_all(
        &self,
        hotel_id: &str,
        params: &models::ListUninvoicedReservationsParams,
    ) -> Pages<models::Reservation> {
        Pages::new(
            Request::new(
                self.0,
                Method::GET,
                "/v1/hotels/{hotel_id}/uninvoiced-reservations",
                &[&hotel_id],
                json,
            )
            .query(params),
        )
    }
}

/// The operations of the group Moves.
#[derive(Debug, Clone, Copy)]
pub struct MovesApi<'c>(&'c Client);

impl MovesApi<'_> {
    /// Cancel a move.
    ///
    /// Possible until the move is switching. Added replicas are removed again.
    ///
    /// Scope: `cluster:manage`.
    pub fn cancel(&self, move_id: &str) -> Request<models::ReplicaMove> {
        Request::new(self.0, Method::POST, "/v1/cluster/moves/{move_id}/cancel", &[&move_id], json).keyed()
    }

    /// Move a replica, or leadership.
    ///
    /// Starts the move; it continues in the background while the group serves. Repeating the request while the move
    /// is active returns the same move.
    ///
    /// Scope: `cluster:manage`.
    pub fn create(&self, body: &ReplicaMoveCreate) -> Request<models::ReplicaMove> {
        Request::new(self.0, Method::POST, "/v1/cluster/moves", &[], json).keyed().body(body)
    }

    /// Get a move.
    ///
    /// Read it again until `phase` is `done`, `failed` or `cancelled`.
    ///
    /// Scope: `cluster:read` or `cluster:manage`.
    pub fn get(&self, move_id: &str) -> Request<models::ReplicaMove> {
        Request::new(self.0, Method::GET, "/v1/cluster/moves/{move_id}", &[&move_id], json)
    }

    /// List moves.
    ///
    /// Newest first; old moves that have ended are dropped. A single node has none.
    ///
    /// Scope: `cluster:read` or `cluster:manage`.
    pub fn list(&self, params: &models::ListMovesParams) -> Request<models::ReplicaMovePage> {
        Request::new(self.0, Method::GET, "/v1/cluster/moves", &[], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, params: &models::ListMovesParams) -> Pages<models::ReplicaMove> {
        Pages::new(Request::new(self.0, Method::GET, "/v1/cluster/moves", &[], json).query(params))
    }
}

/// The operations of the group Nodes.
#[derive(Debug, Clone, Copy)]
pub struct NodesApi<'c>(&'c Client);

impl NodesApi<'_> {
    /// Remove a node permanently.
    ///
    /// Its replicas move to other nodes first; then its certificate is denied. Refused unless it is forced if no
    /// other node can take the replicas and groups would be left without a spare one; a dry run lists these groups.
    ///
    /// Scope: `cluster:manage`.
    pub fn decommission(
        &self,
        node: &str,
        body: Option<&NodeDrain>,
        params: &models::DecommissionNodeParams,
    ) -> Request<models::NodeDrainResult> {
        Request::new(self.0, Method::POST, "/v1/cluster/nodes/{node}/decommission", &[&node], json)
            .query(params)
            .keyed()
            .body(body)
    }

    /// Drain a node.
    ///
    /// Leadership moves off the node at once, and replicas where another node can take them. The response lists the
    /// replicas that remain, and whether the node can be stopped with them. One node at a time. Refused unless it is
    /// forced if a group would lose its majority without the node, or the last spare replica while another one is
    /// missing; a dry run lists these groups.
    ///
    /// Scope: `cluster:manage`.
    pub fn drain(
        &self,
        node: &str,
        body: Option<&NodeDrain>,
        params: &models::DrainNodeParams,
    ) -> Request<models::NodeDrainResult> {
        Request::new(self.0, Method::POST, "/v1/cluster/nodes/{node}/drain", &[&node], json)
            .query(params)
            .keyed()
            .body(body)
    }

    /// Get a node.
    ///
    /// Also one that was decommissioned.
    ///
    /// Scope: `cluster:read` or `cluster:manage`.
    pub fn get(&self, node: &str) -> Request<models::ClusterNode> {
        Request::new(self.0, Method::GET, "/v1/cluster/nodes/{node}", &[&node], json)
    }

    /// Kill a node to try out a failure.
    ///
    /// Ends its process at once, as `kill -9` does. Only where `auberge serve --nodes` runs the nodes. A node that
    /// kills itself does not respond.
    ///
    /// Scope: `cluster:manage`.
    pub fn kill(&self, node: &str) -> Request<()> {
        Request::new(self.0, Method::POST, "/v1/cluster/nodes/{node}/kill", &[&node], nothing).keyed()
    }

    /// List nodes.
    ///
    /// Sorted by name, without decommissioned nodes.
    ///
    /// Scope: `cluster:read` or `cluster:manage`.
    pub fn list(&self, params: &models::ListNodesParams) -> Request<models::ClusterNodePage> {
        Request::new(self.0, Method::GET, "/v1/cluster/nodes", &[], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, params: &models::ListNodesParams) -> Pages<models::ClusterNode> {
        Pages::new(Request::new(self.0, Method::GET, "/v1/cluster/nodes", &[], json).query(params))
    }

    /// Start a node that was killed.
    ///
    /// Only where `auberge serve --nodes` runs the nodes. Returns when the process is started; it needs some seconds
    /// to take part again.
    ///
    /// Scope: `cluster:manage`.
    pub fn start(&self, node: &str) -> Request<()> {
        Request::new(self.0, Method::POST, "/v1/cluster/nodes/{node}/start", &[&node], nothing).keyed()
    }

    /// Let a node take replicas again.
    ///
    /// Ends a drain.
    ///
    /// Scope: `cluster:manage`.
    pub fn uncordon(&self, node: &str) -> Request<models::ClusterNode> {
        Request::new(self.0, Method::POST, "/v1/cluster/nodes/{node}/uncordon", &[&node], json).keyed()
    }
}

/// The operations of the group Offers.
#[derive(Debug, Clone, Copy)]
pub struct OffersApi<'c>(&'c Client);

impl OffersApi<'_> {
    /// List the offers of a hotel for a stay.
    ///
    /// One item for each room type and rate plan that fits and is available. Each is a sealed quote of price, taxes
    /// and cancellation policy, valid for 30 minutes. It does not hold the room. For 2 to 4 rooms and up to 10
    /// guests, the last item is the cheapest combination of different rooms, if it costs less than all equal ones:
    /// see `parts`. If there are no items, `unavailable` has the reason. Names follow `Accept-Language`, as far as
    /// the hotel has translated them.
    pub fn list(&self, hotel_id: &str, params: &models::ListOffersParams) -> Request<models::OfferPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/offers", &[&hotel_id], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, hotel_id: &str, params: &models::ListOffersParams) -> Pages<models::Offer> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/offers", &[&hotel_id], json)
                .query(params),
        )
    }

    /// List the lowest prices of a hotel by night.
    ///
    /// One item for each night, for a calendar. The total of a stay can be higher than the sum of its nights, because
    /// all of them are in one room type and rate plan: see `GET /v1/hotels/{hotel_id}/offers`. At most 62 nights.
    pub fn list_night_prices(
        &self,
        hotel_id: &str,
        params: &models::ListNightPricesParams,
    ) -> Request<models::HotelNightPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/prices", &[&hotel_id], json).query(params)
    }
}

/// The operations of the group PaymentSettings.
#[derive(Debug, Clone, Copy)]
pub struct PaymentSettingsApi<'c>(&'c Client);

impl PaymentSettingsApi<'_> {
    /// Get the settings for a card form.
    ///
    /// It needs no token, because the server's own pages show the same key to every visitor. The operator or the
    /// hotel can change the key, so read it when you show the form.
    pub fn get(&self, params: &models::GetPaymentSettingsParams) -> Request<models::PaymentSettings> {
        Request::new(self.0, Method::GET, "/v1/payment-settings", &[], json).query(params)
    }
}

/// The operations of the group Payments.
#[derive(Debug, Clone, Copy)]
pub struct PaymentsApi<'c>(&'c Client);

impl PaymentsApi<'_> {
    /// Cancel an open payment.
    ///
    /// Abandons a payment that is `processing` or `requires_action`, so that another card can be used at once. Waits
    /// up to nine seconds for the bank. The payment has then `failed` with the code `cancelled`, or has `succeeded`
    /// if the card was charged before. A payment that has failed is returned as it is; one that had succeeded is
    /// refused: cancel the reservation instead.
    ///
    /// Scope: `payments:write`.
    pub fn cancel(&self, payment_id: &str) -> Request<models::Payment> {
        Request::new(self.0, Method::POST, "/v1/payments/{payment_id}/cancel", &[&payment_id], json).keyed()
    }

    /// Charge the saved card.
    ///
    /// After a charge has failed, or with an `amount` to settle the bill. The bank answers later: read the
    /// reservation or its payments. 409 `not-payable` without a card, if nothing is due, or while a payment is open.
    ///
    /// The card is charged at most the stay and the fees that the guest has agreed to, and from check-in on,
    /// incidentals up to the hotel's `card_incidentals_max_amount`. More is refused with 409 `not-payable`, which
    /// names the `chargeable` amount. Each charge is in the security log.
    ///
    /// Scope: `billing:write` or `hotel:manage`.
    pub fn charge_saved_card(
        &self,
        reservation_id: &str,
        body: Option<&SavedCardCharge>,
    ) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/charge",
            &[&reservation_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Pay for a reservation.
    ///
    /// Waits up to nine seconds for the bank, or as long as `Prefer: wait=SECONDS` allows if that is less. A declined
    /// card is a payment with the status `failed`, returned with 201. A payment with the status `processing` can be
    /// read again later. While a payment of the reservation is open, another one is refused with its id as
    /// `payment_id`: complete it, or cancel it to use another card. The cards that a guest or an address tries in an
    /// hour are limited (429), and so are failed payments in a row (409 `too-many-attempts`). A reservation with a
    /// total of 0 is confirmed without a payment; paying for it is 409 `not-payable`.
    ///
    /// Without an `amount`, a held reservation is charged its `payment.now`: the total or a deposit. A deposit also
    /// saves the card for the rest and for fees. If nothing is due now, the payment is for 0 and only saves the card.
    /// The total is always accepted too.
    ///
    /// Once a payment is `succeeded`, every read of its reservation shows it.
    ///
    /// A confirmed reservation can have any number of payments, each by card up to the amount that is due.
    ///
    /// Staff of the hotel records money that it has received with the payment method `cash`, `card_terminal`,
    /// `bank_transfer` or the id of one of the hotel's `payment_methods`: any amount, also after a cancellation. It
    /// confirms a held reservation, and an excess is credit. Cash that settles the balance to the hotel's
    /// `cash_step_amount` has its difference written off.
    ///
    /// Scope: `payments:write` or `billing:write` or `hotel:manage`.
    pub fn create(&self, body: &PaymentCreate) -> Request<models::Payment> {
        Request::new(self.0, Method::POST, "/v1/payments", &[], json).keyed().body(body)
    }

    /// Decide an imported dispute.
    ///
    /// For staff of the hotel and administrators. The bank does not report to this server about a payment that was
    /// imported, so record its decision here. It is for the most urgent open dispute, or else for the latest: one
    /// that was lost can still be won. The books, the folio and the refunds that have waited then follow as after a
    /// report of the bank.
    ///
    /// Scope: `refunds:write` or `cluster:manage` or `hotel:manage`.
    pub fn decide_dispute(&self, payment_id: &str, body: &DisputeDecision) -> Request<models::Payment> {
        Request::new(self.0, Method::POST, "/v1/payments/{payment_id}/decide-dispute", &[&payment_id], json)
            .keyed()
            .body(body)
    }

    /// Get a payment.
    ///
    /// For its owner, staff of the hotel and administrators. Read it again while it is `processing`.
    ///
    /// Scope: `payments:read` or `payments:write` or `cluster:manage` or `billing:write` or `refunds:write` or
    /// `books:read` or `hotel:manage`.
    pub fn get(&self, payment_id: &str) -> Request<models::Payment> {
        Request::new(self.0, Method::GET, "/v1/payments/{payment_id}", &[&payment_id], json)
    }

    /// Get the receipt as PDF.
    ///
    /// A payment has a receipt once it has succeeded. Refunds do not change it: they get refund receipts. Receipts
    /// state no tax: invoices do. The receipt of a voided payment is marked void.
    ///
    /// Scope: `payments:read` or `payments:write` or `cluster:manage` or `billing:write` or `refunds:write` or
    /// `books:read` or `hotel:manage`.
    pub fn get_receipt(&self, payment_id: &str) -> Request<Vec<u8>> {
        Request::new(self.0, Method::GET, "/v1/payments/{payment_id}/receipt.pdf", &[&payment_id], bytes)
    }

    /// Import a bank statement.
    ///
    /// Matches its lines with deposits, invoices, and the open items of companies and portals, and records the
    /// certain matches as bank transfers. Send the same file again with `accept`, `undo` or `corrections` to decide
    /// about the others.
    ///
    /// A line is recorded once, also if statements overlap, and no name or text of it is stored. A statement of
    /// another account or currency, or with a line that cannot be read, is refused and records nothing.
    ///
    /// Scope: `billing:write` or `hotel:manage`.
    pub fn import_bank_statement(
        &self,
        hotel_id: &str,
        body: &BankStatementImport,
        params: &models::ImportBankStatementParams,
    ) -> Request<models::BankStatementResult> {
        Request::new(self.0, Method::POST, "/v1/hotels/{hotel_id}/bank-statements", &[&hotel_id], json)
            .query(params)
            .keyed()
            .body(body)
    }

    /// List payments.
    ///
    /// Newest first: your own, those of your hotels, or all for an administrator.
    ///
    /// Scope: `payments:read` or `payments:write` or `cluster:manage` or `billing:write` or `refunds:write` or
    /// `books:read` or `hotel:manage`.
    pub fn list(&self, params: &models::ListPaymentsParams) -> Request<models::PaymentPage> {
        Request::new(self.0, Method::GET, "/v1/payments", &[], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, params: &models::ListPaymentsParams) -> Pages<models::Payment> {
        Pages::new(Request::new(self.0, Method::GET, "/v1/payments", &[], json).query(params))
    }

    /// Move credit to another reservation.
    ///
    /// For staff of the hotel. The amount is paid out of this payment and into a new one, both with the method
    /// `moved_credit`, or neither is done. The bank is not involved, even for a card payment. Only staff refunds the
    /// new payment, and voiding it takes the move back. It is `failed` with `credit_changed` if a payment of the same
    /// payer was refunded at the same time.
    ///
    /// Scope: `refunds:write` or `hotel:manage`.
    pub fn move_credit(&self, payment_id: &str, body: &CreditMove) -> Request<models::Payment> {
        Request::new(self.0, Method::POST, "/v1/payments/{payment_id}/move-credit", &[&payment_id], json)
            .keyed()
            .body(body)
    }

    /// Mail the guest a payment link.
    ///
    /// At most once a minute. Until it is paid, the reservation has a `payment.request`. 409 `not-payable` if nothing
    /// is due or a payment is open.
    ///
    /// Scope: `billing:write` or `hotel:manage`.
    pub fn send_link(
        &self,
        reservation_id: &str,
        body: Option<&PaymentLinkCreate>,
    ) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/payment-link",
            &[&reservation_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Void a payment.
    ///
    /// For staff of the hotel and administrators. Takes back a payment that was entered by mistake and has no refund,
    /// with its rounding. No money moves: the amount is due again, the receipt is marked void, and no refund receipt
    /// is made. Moved credit returns to the booking that it came from. A payment that is voided already is returned
    /// as it is; giving it another method is refused.
    ///
    /// Scope: `refunds:write` or `cluster:manage` or `hotel:manage`.
    pub fn void_payment(&self, payment_id: &str, body: &PaymentVoid) -> Request<models::Payment> {
        Request::new(self.0, Method::POST, "/v1/payments/{payment_id}/void", &[&payment_id], json)
            .keyed()
            .body(body)
    }
}

/// The operations of the group Photos.
#[derive(Debug, Clone, Copy)]
pub struct PhotosApi<'c>(&'c Client);

impl PhotosApi<'_> {
    /// Add a photo to a hotel.
    ///
    /// It is stored as JPEG, in up to three widths and without metadata such as the place where it was taken. A hotel
    /// has at most 60 photos, with those of its room types. A file is not added twice for the same place.
    ///
    /// Scope: `hotel:write` or `hotel:manage`.
    pub fn create(&self, hotel_id: &str, body: &HotelPhotoCreate) -> Request<models::HotelPhoto> {
        Request::new(self.0, Method::POST, "/v1/hotels/{hotel_id}/photos", &[&hotel_id], json)
            .keyed()
            .body(body)
    }

    /// Remove a photo.
    ///
    /// Its files are deleted as well.
    ///
    /// Scope: `hotel:write` or `hotel:manage`.
    pub fn delete(&self, hotel_id: &str, photo_id: &str) -> Request<()> {
        Request::new(
            self.0,
            Method::DELETE,
            "/v1/hotels/{hotel_id}/photos/{photo_id}",
            &[&hotel_id, &photo_id],
            nothing,
        )
    }

    /// Get a photo.
    ///
    /// Its description and its size. The file is at `path`.
    ///
    /// Scope: `hotel:read` or `hotel:write` or `connections:write` or `exports:read` or `hotel:manage`.
    pub fn get(&self, hotel_id: &str, photo_id: &str) -> Request<models::HotelPhoto> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/photos/{photo_id}",
            &[&hotel_id, &photo_id],
            json,
        )
    }

    /// List the photos of a hotel.
    ///
    /// In their order, without those of other servers, which the hotel names itself.
    ///
    /// Scope: `hotel:read` or `hotel:write` or `connections:write` or `exports:read` or `hotel:manage`.
    pub fn list(&self, hotel_id: &str, params: &models::ListPhotosParams) -> Request<models::HotelPhotoPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/photos", &[&hotel_id], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, hotel_id: &str, params: &models::ListPhotosParams) -> Pages<models::HotelPhoto> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/photos", &[&hotel_id], json)
                .query(params),
        )
    }

    /// Change a photo.
    ///
    /// Its description, its room type, or its place among the photos of the hotel.
    ///
    /// Scope: `hotel:write` or `hotel:manage`.
    pub fn update(
        &self,
        hotel_id: &str,
        photo_id: &str,
        body: &HotelPhotoUpdate,
    ) -> Request<models::HotelPhoto> {
        Request::new(
            self.0,
            Method::PATCH,
            "/v1/hotels/{hotel_id}/photos/{photo_id}",
            &[&hotel_id, &photo_id],
            json,
        )
        .body(body)
    }
}

/// The operations of the group Privacy.
#[derive(Debug, Clone, Copy)]
pub struct PrivacyApi<'c>(&'c Client);

impl PrivacyApi<'_> {
    /// Erase a person's data.
    ///
    /// Anonymises everything that the caller's export of this person has, receipts included, and removes the reviews.
    /// This cannot be undone. Amounts, dates and documents with a buyer's address stay. Refused while a stay is still
    /// to come. The old bytes leave the disks within 24 hours, or with `vacuumCluster`. Safe to retry.
    ///
    /// Scope: `privacy:write` or `cluster:manage` or `hotel:manage`.
    pub fn erase_personal_data(&self, body: &PrivacyRequest) -> Request<models::PrivacyErasure> {
        Request::new(self.0, Method::POST, "/v1/privacy/erasures", &[], json).keyed().body(body)
    }

    /// Export a person's data.
    ///
    /// Managers get the person's guest records and reservations at their hotels, with payments and reviews.
    /// Administrators get those of all hotels, and the account. People need a recent sign-in. An unknown address or
    /// guest has an empty export. If several people use an address, the request needs `name` or `all`.
    ///
    /// Scope: `exports:read` or `cluster:manage` or `hotel:manage`.
    pub fn export_personal_data(&self, body: &PrivacyRequest) -> Request<models::PrivacyExport> {
        Request::new(self.0, Method::POST, "/v1/privacy/exports", &[], json).keyed().body(body)
    }
}

/// The operations of the group PromotionCodes.
#[derive(Debug, Clone, Copy)]
pub struct PromotionCodesApi<'c>(&'c Client);

impl PromotionCodesApi<'_> {
    /// Add a promotion code.
    ///
    /// The code must be new, and is its id. A hotel has at most 100.
    ///
    /// Scope: `hotel:write` or `hotel:manage`.
    pub fn create(&self, hotel_id: &str, body: &Promotion) -> Request<models::Promotion> {
        Request::new(self.0, Method::POST, "/v1/hotels/{hotel_id}/promotion-codes", &[&hotel_id], json)
            .keyed()
            .body(body)
    }

    /// Remove a promotion code.
    ///
    /// Reservations that have it keep their prices.
    ///
    /// Scope: `hotel:write` or `hotel:manage`.
    pub fn delete(&self, hotel_id: &str, promo_code: &str) -> Request<()> {
        Request::new(
            self.0,
            Method::DELETE,
            "/v1/hotels/{hotel_id}/promotion-codes/{promo_code}",
            &[&hotel_id, &promo_code],
            nothing,
        )
    }

    /// Get a promotion code.
    ///
    /// The `ETag` is the version of the hotel.
    ///
    /// Scope: `promotions:read` or `hotel:write` or `exports:read` or `hotel:manage`.
    pub fn get(&self, hotel_id: &str, promo_code: &str) -> Request<models::Promotion> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/promotion-codes/{promo_code}",
            &[&hotel_id, &promo_code],
            json,
        )
    }

    /// List the promotion codes.
    ///
    /// Including those that have expired.
    ///
    /// Scope: `promotions:read` or `hotel:write` or `exports:read` or `hotel:manage`.
    pub fn list(
        &self,
        hotel_id: &str,
        params: &models::ListPromotionCodesParams,
    ) -> Request<models::PromotionPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/promotion-codes", &[&hotel_id], json)
            .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(
        &self,
        hotel_id: &str,
        params: &models::ListPromotionCodesParams,
    ) -> Pages<models::Promotion> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/promotion-codes", &[&hotel_id], json)
                .query(params),
        )
    }

    /// Change a promotion code.
    ///
    /// To replace `percent` by `amount`, or the other way round, set the old one to null.
    ///
    /// Scope: `hotel:write` or `hotel:manage`.
    pub fn update(
        &self,
        hotel_id: &str,
        promo_code: &str,
        body: &PromotionUpdate,
    ) -> Request<models::Promotion> {
        Request::new(
            self.0,
            Method::PATCH,
            "/v1/hotels/{hotel_id}/promotion-codes/{promo_code}",
            &[&hotel_id, &promo_code],
            json,
        )
        .body(body)
    }
}

/// The operations of the group RatePlans.
#[derive(Debug, Clone, Copy)]
pub struct RatePlansApi<'c>(&'c Client);

impl RatePlansApi<'_> {
    /// Add a rate plan.
    ///
    /// Its name must differ from those of the other rate plans of the room type that are on sale.
    ///
    /// Scope: `hotel:write` or `hotel:manage`.
    pub fn create(
        &self,
        hotel_id: &str,
        room_type_id: &str,
        body: &HotelRatePlanCreate,
    ) -> Request<models::HotelRatePlan> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/room-types/{room_type_id}/rate-plans",
            &[&hotel_id, &room_type_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Take a rate plan off sale.
    ///
    /// Its reservations stay valid, and it can still be read, with `active` false. Repeating it changes nothing.
    ///
    /// Scope: `hotel:write` or `hotel:manage`.
    pub fn delete(&self, hotel_id: &str, room_type_id: &str, rate_plan_id: &str) -> Request<()> {
        Request::new(
            self.0,
            Method::DELETE,
            "/v1/hotels/{hotel_id}/room-types/{room_type_id}/rate-plans/{rate_plan_id}",
            &[&hotel_id, &room_type_id, &rate_plan_id],
            nothing,
        )
    }

    /// Get a rate plan.
    ///
    /// The `ETag` is the version of the hotel.
    ///
    /// Scope: `hotel:read` or `hotel:write` or `connections:write` or `exports:read` or `hotel:manage`.
    pub fn get(
        &self,
        hotel_id: &str,
        room_type_id: &str,
        rate_plan_id: &str,
    ) -> Request<models::HotelRatePlan> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/room-types/{room_type_id}/rate-plans/{rate_plan_id}",
            &[&hotel_id, &room_type_id, &rate_plan_id],
            json,
        )
    }

    /// List the rate plans of a room type.
    ///
    /// Including those that are off sale.
    ///
    /// Scope: `hotel:read` or `hotel:write` or `connections:write` or `exports:read` or `hotel:manage`.
    pub fn list(
        &self,
        hotel_id: &str,
        room_type_id: &str,
        params: &models::ListRatePlansParams,
    ) -> Request<models::HotelRatePlanPage> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/room-types/{room_type_id}/rate-plans",
            &[&hotel_id, &room_type_id],
            json,
        )
        .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(
        &self,
        hotel_id: &str,
        room_type_id: &str,
        params: &models::ListRatePlansParams,
    ) -> Pages<models::HotelRatePlan> {
        Pages::new(
            Request::new(
                self.0,
                Method::GET,
                "/v1/hotels/{hotel_id}/room-types/{room_type_id}/rate-plans",
                &[&hotel_id, &room_type_id],
                json,
            )
            .query(params),
        )
    }

    /// Change a rate plan.
    ///
    /// It keeps its id, and the rate plans that are derived from it follow. Reservations keep their prices and terms.
    ///
    /// Scope: `hotel:write` or `hotel:manage`.
    pub fn update(
        &self,
        hotel_id: &str,
        room_type_id: &str,
        rate_plan_id: &str,
        body: &HotelRatePlanUpdate,
        params: &models::UpdateRatePlanParams,
    ) -> Request<models::HotelRatePlan> {
        Request::new(
            self.0,
            Method::PATCH,
            "/v1/hotels/{hotel_id}/room-types/{room_type_id}/rate-plans/{rate_plan_id}",
            &[&hotel_id, &room_type_id, &rate_plan_id],
            json,
        )
        .query(params)
        .body(body)
    }
}

/// The operations of the group Refunds.
#[derive(Debug, Clone, Copy)]
pub struct RefundsApi<'c>(&'c Client);

impl RefundsApi<'_> {
    /// Refund a payment.
    ///
    /// For staff of the hotel and administrators. A refund pays out the payer's credit. One that exceeds the credit
    /// needs `beyond_credit` or `line_numbers`, and is refused with 422 without them. A payment that the hotel has
    /// taken itself, or has imported, counts as paid out at once. Card payments are refunded automatically after
    /// cancellations and changes.
    ///
    /// Scope: `refunds:write` or `cluster:manage` or `hotel:manage`.
    pub fn create(&self, payment_id: &str, body: &RefundCreate) -> Request<models::Refund> {
        Request::new(self.0, Method::POST, "/v1/payments/{payment_id}/refunds", &[&payment_id], json)
            .keyed()
            .body(body)
    }

    /// Get a refund receipt as PDF.
    ///
    /// The document that the guest got with the mail about the refund.
    ///
    /// Scope: `payments:read` or `payments:write` or `cluster:manage` or `billing:write` or `refunds:write` or
    /// `books:read` or `hotel:manage`.
    pub fn get_receipt(&self, payment_id: &str, number: &str) -> Request<Vec<u8>> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/payments/{payment_id}/refund-receipts/{number}/refund-receipt.pdf",
            &[&payment_id, &number],
            bytes,
        )
    }

    /// List the refund receipts of a payment.
    ///
    /// A refund that succeeds gets a refund receipt with a number of its own. It is no tax document. If the bank
    /// returns the money of a refund later, another refund receipt reverses the first one.
    ///
    /// Scope: `payments:read` or `payments:write` or `cluster:manage` or `billing:write` or `refunds:write` or
    /// `books:read` or `hotel:manage`.
    pub fn list_receipts(
        &self,
        payment_id: &str,
        params: &models::ListRefundReceiptsParams,
    ) -> Request<models::RefundReceiptPage> {
        Request::new(self.0, Method::GET, "/v1/payments/{payment_id}/refund-receipts", &[&payment_id], json)
            .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_receipts_all(
        &self,
        payment_id: &str,
        params: &models::ListRefundReceiptsParams,
    ) -> Pages<models::RefundReceipt> {
        Pages::new(
            Request::new(
                self.0,
                Method::GET,
                "/v1/payments/{payment_id}/refund-receipts",
                &[&payment_id],
                json,
            )
            .query(params),
        )
    }

    /// Retry a refund that failed.
    ///
    /// For staff of the hotel and administrators. Makes a new refund with the same amount and reason, and names it in
    /// `retry_id` of the one that failed. Retrying that one again returns the same new refund. It is refused with 422
    /// if it exceeds the payer's present credit: make a new refund of the credit then.
    ///
    /// Scope: `refunds:write` or `cluster:manage` or `hotel:manage`.
    pub fn retry(&self, payment_id: &str, refund_id: &str) -> Request<models::Refund> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/payments/{payment_id}/refunds/{refund_id}/retry",
            &[&payment_id, &refund_id],
            json,
        )
        .keyed()
    }

    /// Settle a refund that failed.
    ///
    /// For staff of the hotel and administrators, who have paid the guest in another way, for example by bank
    /// transfer. The refund counts as succeeded from then on. It is refused with 422 if it exceeds the payer's
    /// present credit.
    ///
    /// Scope: `refunds:write` or `cluster:manage` or `hotel:manage`.
    pub fn settle(&self, payment_id: &str, refund_id: &str, body: &RefundSettle) -> Request<models::Payment> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/payments/{payment_id}/refunds/{refund_id}/settle",
            &[&payment_id, &refund_id],
            json,
        )
        .keyed()
        .body(body)
    }
}

/// The operations of the group Reports.
#[derive(Debug, Clone, Copy)]
pub struct ReportsApi<'c>(&'c Client);

impl ReportsApi<'_> {
    /// Get the report of a period as PDF.
    ///
    /// The figures of the summary report, for printing.
    ///
    /// Scope: `reports:read` or `books:read` or `hotel:manage`.
    pub fn get_document(&self, hotel_id: &str, params: &models::GetReportDocumentParams) -> Request<Vec<u8>> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/reports/summary.pdf", &[&hotel_id], bytes)
            .query(params)
    }

    /// Get occupancy and revenue by day.
    ///
    /// At most 732 days, past or future, on one page.
    ///
    /// Scope: `reports:read` or `books:read` or `hotel:manage`.
    pub fn get_performance(
        &self,
        hotel_id: &str,
        params: &models::GetPerformanceReportParams,
    ) -> Request<models::PerformanceDayPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/reports/performance", &[&hotel_id], json)
            .query(params)
    }

    /// Get occupancy and revenue by day as CSV.
    ///
    /// Its amounts have decimals. Its headings are names such as `rooms_sold`, unless `Accept-Language` names a
    /// language.
    ///
    /// Scope: `reports:read` or `books:read` or `hotel:manage`.
    pub fn get_performance_csv(
        &self,
        hotel_id: &str,
        params: &models::GetPerformanceReportCsvParams,
    ) -> Request<Vec<u8>> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/reports/performance.csv",
            &[&hotel_id],
            bytes,
        )
        .query(params)
    }

    /// Get the open items of all companies.
    ///
    /// By the days since their invoices were due, for each company and in total.
    ///
    /// Scope: `invoices:read` or `billing:write` or `books:read` or `exports:read` or `hotel:manage`.
    pub fn get_receivables(&self, hotel_id: &str) -> Request<models::ReceivablesReport> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/reports/receivables", &[&hotel_id], json)
    }

    /// Get the sums of a period.
    ///
    /// Revenue by room type and source, taxes by rate, tourist tax, payments by method and guests by country, against
    /// last year. A night counts on its date. Any other line of a folio counts on the business date of its posting.
    /// When a closed night changes, its rooms, guests and room revenue are corrected, and its other revenue and taxes
    /// count on the day of the change.
    ///
    /// Scope: `reports:read` or `books:read` or `hotel:manage`.
    pub fn get_summary(
        &self,
        hotel_id: &str,
        params: &models::GetSummaryReportParams,
    ) -> Request<models::ReportSummary> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/reports/summary", &[&hotel_id], json)
            .query(params)
    }

    /// Get the sums of a period as CSV.
    ///
    /// One table of the summary report.
    ///
    /// Scope: `reports:read` or `books:read` or `hotel:manage`.
    pub fn get_summary_csv(
        &self,
        hotel_id: &str,
        params: &models::GetSummaryReportCsvParams,
    ) -> Request<Vec<u8>> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/reports/summary.csv", &[&hotel_id], bytes)
            .query(params)
    }
}

/// The operations of the group ReservationMessages.
#[derive(Debug, Clone, Copy)]
pub struct ReservationMessagesApi<'c>(&'c Client);

impl ReservationMessagesApi<'_> {
    /// Write to a guest.
    ///
    /// Sends an email with a text, an invoice or both. Replies go to the hotel's address. The history of the
    /// reservation lists it with its status. A reservation has at most 40 messages. Within 24 hours, a person can
    /// write to 20 addresses, and to 100 after a recent sign-in. All callers of a hotel together can write to 100,
    /// plus two for each room. Beyond that the answer is 429.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn create(
        &self,
        reservation_id: &str,
        body: &ReservationMessageCreate,
    ) -> Request<models::ReservationMessage> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/messages",
            &[&reservation_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Get a message to a guest.
    ///
    /// For staff. Its `status` says whether the mail server has accepted it.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn get(&self, reservation_id: &str, message_id: &str) -> Request<models::ReservationMessage> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/reservations/{reservation_id}/messages/{message_id}",
            &[&reservation_id, &message_id],
            json,
        )
    }
}

/// The operations of the group ReservationNotes.
#[derive(Debug, Clone, Copy)]
pub struct ReservationNotesApi<'c>(&'c Client);

impl ReservationNotesApi<'_> {
    /// Add a note to a reservation.
    ///
    /// For colleagues: guests do not see it. A reservation has at most 100 notes.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn create(&self, reservation_id: &str, body: &NoteCreate) -> Request<models::ReservationNote> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/notes",
            &[&reservation_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Get a note of a reservation.
    ///
    /// For staff.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn get(&self, reservation_id: &str, note_id: &str) -> Request<models::ReservationNote> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/reservations/{reservation_id}/notes/{note_id}",
            &[&reservation_id, &note_id],
            json,
        )
    }

    /// List the notes of a reservation.
    ///
    /// For staff, the oldest first. They include the reasons for overriding restrictions and for reinstating it.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn list(
        &self,
        reservation_id: &str,
        params: &models::ListReservationNotesParams,
    ) -> Request<models::ReservationNotePage> {
        Request::new(self.0, Method::GET, "/v1/reservations/{reservation_id}/notes", &[&reservation_id], json)
            .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(
        &self,
        reservation_id: &str,
        params: &models::ListReservationNotesParams,
    ) -> Pages<models::ReservationNote> {
        Pages::new(
            Request::new(
                self.0,
                Method::GET,
                "/v1/reservations/{reservation_id}/notes",
                &[&reservation_id],
                json,
            )
            .query(params),
        )
    }
}

/// The operations of the group Reservations.
#[derive(Debug, Clone, Copy)]
pub struct ReservationsApi<'c>(&'c Client);

impl ReservationsApi<'_> {
    /// Book for a guest.
    ///
    /// For staff, by phone or at the desk. The reservation belongs to the hotel, and has the deposit and the fees of
    /// its rate plan unless the request names others. Record a payment with `POST /v1/payments` and the payment
    /// method `cash`, `card_terminal` or `bank_transfer`. Refused like other reservations: 409 `sold-out`,
    /// `stop-sell`, `stay-restricted` or `inactive`, 410 `offer-expired`.
    ///
    /// Staff also gets offers for a stay that began up to seven days ago, and may be over. Its past nights need no
    /// free room, and the calendar's restrictions do not apply. It can be cancelled for at least seven days, unless
    /// it is checked in or out.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn book_for_guest(
        &self,
        hotel_id: &str,
        body: &DeskReservationCreate,
    ) -> Request<models::Reservation> {
        Request::new(self.0, Method::POST, "/v1/hotels/{hotel_id}/reservations", &[&hotel_id], json)
            .keyed()
            .body(body)
    }

    /// Cancel a reservation.
    ///
    /// A hold is released free of charge. A guest or partner who cancels a confirmed reservation gets
    /// `refund_if_cancelled_now` back, until `cancellation.cancellable_until`. When the hotel cancels, with
    /// `hotel:manage`, everything is refunded unless it sets a `fee`; it can cancel until check-out. 409
    /// `cancellation-closed` afterwards, `wrong-status` after check-in or a no-show. Cancelling again returns the
    /// same reservation. Staff who sign in as people need a recent sign-in if money is refunded.
    ///
    /// Scope: `reservations:write` or `desk:write` or `hotel:manage`.
    pub fn cancel(
        &self,
        reservation_id: &str,
        body: Option<&ReservationCancel>,
    ) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/cancel",
            &[&reservation_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Change the stay.
    ///
    /// To other dates, rooms, guests, extras or another rate of the same hotel. `change` in the response shows the
    /// cost; with `dry_run` nothing else happens. A hold gets the new stay and total. If a paid stay gets cheaper,
    /// the difference is refunded. If it gets dearer, guests and partners pay the difference first: the rooms of both
    /// stays are held for 15 minutes, and without the payment the reservation stays as it was. When the hotel changes
    /// the stay, the difference is due at the hotel; it can also change the stay of a guest who is there. Guests and
    /// partners change anything while cancellation is free. After that they can make the stay longer or shorter, and
    /// the part given up incurs the cancellation fee. 409 `change-closed` if the dates cannot change any more,
    /// `sold-out`, `stop-sell` or `stay-restricted` if the new stay is not available, 410 `offer-expired`.
    ///
    /// Scope: `reservations:write` or `desk:write` or `hotel:manage`.
    pub fn change(
        &self,
        reservation_id: &str,
        body: &ReservationChange,
        params: &models::ChangeReservationParams,
    ) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/change",
            &[&reservation_id],
            json,
        )
        .query(params)
        .keyed()
        .body(body)
    }

    /// Confirm a reservation without a payment.
    ///
    /// For a hold for which nothing is due now. 409 `payment-required` if it needs a payment or a card, by its rate
    /// plan or because a limit of unpaid bookings is reached. Unless it is the verified address of the user's
    /// account, the guest is mailed a code, at most once a minute: 409 `email-code-required`, and 422 for a wrong
    /// code. 409 `too-many-holds` if a limit is reached and nothing can be paid. Partners and staff have no limits
    /// and need no code. Confirming again returns the same reservation.
    ///
    /// It also accepts an option. If staff confirms one that awaits a payment, that amount becomes a deposit with a
    /// due date.
    ///
    /// Scope: `reservations:write` or `desk:write` or `hotel:manage`.
    pub fn confirm(
        &self,
        reservation_id: &str,
        body: Option<&ReservationConfirm>,
    ) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/confirm",
            &[&reservation_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Create a reservation.
    ///
    /// Holds the rooms for 15 minutes at the price of the offer. `payment.awaits` names the step that confirms it. A
    /// reservation with a total of 0 is `confirmed` at once, unless a user has to prove an address first. 409
    /// `sold-out`, `stop-sell`, `stay-restricted` or `inactive`, with alternatives; 409 `too-many-holds` with the
    /// `limit`; 410 `offer-expired`, with a fresh offer. 429 when too many unpaid rooms are held from a visitor's
    /// network; holds that were released count for up to 25 minutes.
    ///
    /// Scope: `reservations:write`.
    pub fn create(&self, body: &ReservationCreate) -> Request<models::Reservation> {
        Request::new(self.0, Method::POST, "/v1/reservations", &[], json).keyed().body(body)
    }

    /// Extend the time to pay a deposit.
    ///
    /// Gives the unpaid deposit of a confirmed reservation another due date. It sends no mail.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn extend_deposit(&self, reservation_id: &str, body: &DepositExtend) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/extend-deposit",
            &[&reservation_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Extend an option.
    ///
    /// Gives an open option another last day, and mails the guest the offer again. The due date of its deposit moves
    /// with it. 409 `wrong-status` once it is accepted, released or expired.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn extend_option(&self, reservation_id: &str, body: &OptionExtend) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/extend-option",
            &[&reservation_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Mail the link to a booking.
    ///
    /// If there is a booking with this number and mail address, the guest gets the link to it by mail, at most once a
    /// minute. The response is the same if there is none. 422 if the number has a typing error.
    pub fn find(&self, body: &ReservationFind) -> Request<()> {
        Request::new(self.0, Method::POST, "/v1/reservations/find", &[], nothing).keyed().body(body)
    }

    /// Get a reservation.
    ///
    /// The bearer of the secret link in a guest's mail needs no token: the link's `key` is enough.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn get(&self, reservation_id: &str) -> Request<models::Reservation> {
        Request::new(self.0, Method::GET, "/v1/reservations/{reservation_id}", &[&reservation_id], json)
    }

    /// Get the stay as a calendar file.
    ///
    /// iCalendar (RFC 5545), for the guest's calendar.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn get_calendar(&self, reservation_id: &str) -> Request<Vec<u8>> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/reservations/{reservation_id}/calendar.ics",
            &[&reservation_id],
            bytes,
        )
    }

    /// Get the confirmation as PDF.
    ///
    /// It contains the guest's secret link only for whoever has the guest's rights: the user who has booked, with the
    /// scope `reservations:write`, or a caller with the link's `key`. A partner does not get it.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn get_confirmation(&self, reservation_id: &str) -> Request<Vec<u8>> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/reservations/{reservation_id}/confirmation.pdf",
            &[&reservation_id],
            bytes,
        )
    }

    /// Get the reservations of a hotel as CSV.
    ///
    /// One file with all items of `listHotelReservations`, and a row for each.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn get_csv_for_hotel(
        &self,
        hotel_id: &str,
        params: &models::GetHotelReservationsCsvParams,
    ) -> Request<Vec<u8>> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/reservations.csv", &[&hotel_id], bytes)
            .query(params)
    }

    /// Import reservations.
    ///
    /// For managers. Takes the export of a portal or of another program, or a file with the columns `reference`,
    /// `check_in`, `check_out`, `room_type`, `adults`, `total` and `status`, and optionally `children`, `name`,
    /// `email`, `phone`, `country`, `paid`, `source`, `room` and `company`. Rows with one reference are the rooms of
    /// one reservation. Headings and values are recognised where they have one meaning, and listed in `guesses`; the
    /// others are `errors` with `settled_by`. Read `warnings` and `unread_columns` of a dry run first.
    ///
    /// No mail is sent and nothing is charged. A file with an error changes nothing, and neither does a second run.
    /// Naming a company also needs `reservations:read`.
    ///
    /// Scope: `imports:write` or `hotel:manage`.
    pub fn import_all(
        &self,
        hotel_id: &str,
        body: &ReservationImport,
        params: &models::ImportReservationsParams,
    ) -> Request<models::ReservationImportResult> {
        Request::new(self.0, Method::POST, "/v1/hotels/{hotel_id}/reservations/import", &[&hotel_id], json)
            .query(params)
            .keyed()
            .body(body)
    }

    /// List reservations.
    ///
    /// Your own reservations, newest first. With `hotel_id`, for staff of the hotel: its confirmed reservations by
    /// check-in date. A client of one hotel that lacks `reservations:write` can omit `hotel_id`.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn list(&self, params: &models::ListReservationsParams) -> Request<models::ReservationPage> {
        Request::new(self.0, Method::GET, "/v1/reservations", &[], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, params: &models::ListReservationsParams) -> Pages<models::Reservation> {
        Pages::new(Request::new(self.0, Method::GET, "/v1/reservations", &[], json).query(params))
    }

    /// List the reservations of a hotel.
    ///
    /// All that were confirmed: by check-in date, or with `date_type=booking` in the order of their creation.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn list_for_hotel(
        &self,
        hotel_id: &str,
        params: &models::ListHotelReservationsParams,
    ) -> Request<models::ReservationPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/reservations", &[&hotel_id], json)
            .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_for_hotel_all(
        &self,
        hotel_id: &str,
        params: &models::ListHotelReservationsParams,
    ) -> Pages<models::Reservation> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/reservations", &[&hotel_id], json)
                .query(params),
        )
    }

    /// Get the history of a reservation.
    ///
    /// For staff: events, who caused them, and colleagues' notes and emails, in chronological order.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn list_history(
        &self,
        reservation_id: &str,
        params: &models::ListReservationHistoryParams,
    ) -> Request<models::HistoryEntryPage> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/reservations/{reservation_id}/history",
            &[&reservation_id],
            json,
        )
        .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_history_all(
        &self,
        reservation_id: &str,
        params: &models::ListReservationHistoryParams,
    ) -> Pages<models::HistoryEntry> {
        Pages::new(
            Request::new(
                self.0,
                Method::GET,
                "/v1/reservations/{reservation_id}/history",
                &[&reservation_id],
                json,
            )
            .query(params),
        )
    }

    /// Reinstate a cancelled reservation.
    ///
    /// It is confirmed again on its former terms and prices, until its check-out time and if its rooms are free.
    /// Restrictions do not apply. Its fee is reversed, its charges and discounts return, credit notes stay, and the
    /// guest is mailed. Money that has gone back is due again, and is never collected automatically. If the guest or
    /// a partner has cancelled, the saved card is not charged for the rest either: they get a payment link. A hold,
    /// and a booking that its portal has cancelled, get 409 `not-reinstatable`. The `reason` is kept as a note for
    /// staff. Repeating it changes nothing.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn reinstate(
        &self,
        reservation_id: &str,
        body: Option<&CorrectionReason>,
    ) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/reinstate",
            &[&reservation_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Turn off the guest's links.
    ///
    /// Links and QR codes from all earlier mails and documents stop working. The next mail to the guest contains a
    /// new link. For the owner and staff.
    ///
    /// Scope: `reservations:write` or `desk:write` or `hotel:manage`.
    pub fn revoke_links(&self, reservation_id: &str) -> Request<()> {
        Request::new(
            self.0,
            Method::DELETE,
            "/v1/reservations/{reservation_id}/links",
            &[&reservation_id],
            nothing,
        )
    }

    /// Mail the guest a new link.
    ///
    /// Links and QR codes from earlier mails and documents stop working. The response does not contain the link. For
    /// the owner and staff, once the reservation was confirmed; at most once a minute.
    ///
    /// Scope: `reservations:write` or `desk:write` or `hotel:manage`.
    pub fn send_link(&self, reservation_id: &str) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/links",
            &[&reservation_id],
            json,
        )
        .keyed()
    }

    /// Change guest details or special requests.
    ///
    /// A new mail address gets a new secret link by mail, and the link that the old mailbox has stops working.
    ///
    /// Scope: `reservations:write` or `desk:write` or `hotel:manage`.
    pub fn update(&self, reservation_id: &str, body: &ReservationUpdate) -> Request<models::Reservation> {
        Request::new(self.0, Method::PATCH, "/v1/reservations/{reservation_id}", &[&reservation_id], json)
            .body(body)
    }

    /// Give up a change that is not paid.
    ///
    /// The rooms of the new stay are released, and the reservation stays as it was. Does nothing if no change waits
    /// for a payment.
    ///
    /// Scope: `reservations:write` or `desk:write` or `hotel:manage`.
    pub fn withdraw_change(&self, reservation_id: &str) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::DELETE,
            "/v1/reservations/{reservation_id}/change",
            &[&reservation_id],
            json,
        )
    }
}

/// The operations of the group Reviews.
#[derive(Debug, Clone, Copy)]
pub struct ReviewsApi<'c>(&'c Client);

impl ReviewsApi<'_> {
    /// Answer a review.
    ///
    /// The answer of the hotel is shown below the review, and replaces an earlier one. For staff of the hotel.
    ///
    /// Scope: `hotel:write` or `cluster:manage` or `hotel:manage`.
    pub fn answer(&self, review_id: &str, body: &ReviewAnswerUpdate) -> Request<models::Review> {
        Request::new(self.0, Method::PUT, "/v1/reviews/{review_id}/answer", &[&review_id], json).body(body)
    }

    /// Get the review of a stay.
    ///
    /// The response says whether it is published. 404 if the stay has no review; a new one can take a second to
    /// appear.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn get_for_reservation(&self, reservation_id: &str) -> Request<models::Review> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/reservations/{reservation_id}/review",
            &[&reservation_id],
            json,
        )
    }

    /// List the reviews of a hotel.
    ///
    /// Published reviews, the latest first. The hotel's `rating` is their mean as soon as there are three; until then
    /// it is the rating with which the hotel was imported.
    pub fn list(&self, hotel_id: &str, params: &models::ListReviewsParams) -> Request<models::ReviewPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/reviews", &[&hotel_id], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, hotel_id: &str, params: &models::ListReviewsParams) -> Pages<models::Review> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/reviews", &[&hotel_id], json)
                .query(params),
        )
    }

    /// List the reviews that wait for a decision.
    ///
    /// The oldest first. For operators and staff of all hotels.
    ///
    /// Scope: `hotel:read` or `cluster:manage` or `hotel:write` or `connections:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn list_pending(&self, params: &models::ListPendingReviewsParams) -> Request<models::ReviewPage> {
        Request::new(self.0, Method::GET, "/v1/reviews/pending", &[], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_pending_all(&self, params: &models::ListPendingReviewsParams) -> Pages<models::Review> {
        Pages::new(Request::new(self.0, Method::GET, "/v1/reviews/pending", &[], json).query(params))
    }

    /// Publish a review.
    ///
    /// It counts for the rating of the hotel from then on. For operators and staff of all hotels.
    ///
    /// Scope: `hotel:write` or `cluster:manage` or `hotel:manage`.
    pub fn publish(&self, review_id: &str) -> Request<models::Review> {
        Request::new(self.0, Method::POST, "/v1/reviews/{review_id}/publish", &[&review_id], json).keyed()
    }

    /// Reject a review.
    ///
    /// It is not shown, also if it was published before. For operators and staff of all hotels.
    ///
    /// Scope: `hotel:write` or `cluster:manage` or `hotel:manage`.
    pub fn reject(&self, review_id: &str, body: &ReviewReject) -> Request<models::Review> {
        Request::new(self.0, Method::POST, "/v1/reviews/{review_id}/reject", &[&review_id], json)
            .keyed()
            .body(body)
    }

    /// Remove the answer to a review.
    ///
    /// The review stays on the hotel's page.
    ///
    /// Scope: `hotel:write` or `cluster:manage` or `hotel:manage`.
    pub fn remove_answer(&self, review_id: &str) -> Request<models::Review> {
        Request::new(self.0, Method::DELETE, "/v1/reviews/{review_id}/answer", &[&review_id], json)
    }

    /// Review a stay.
    ///
    /// Once for each stay, from the check-out on. The review is published after an operator's decision. Repeating the
    /// same request changes nothing; another review is refused with 409.
    ///
    /// Scope: `reservations:write`.
    pub fn set_for_reservation(&self, reservation_id: &str, body: &ReviewCreate) -> Request<()> {
        Request::new(
            self.0,
            Method::PUT,
            "/v1/reservations/{reservation_id}/review",
            &[&reservation_id],
            nothing,
        )
        .body(body)
    }
}

/// The operations of the group RoomTypes.
#[derive(Debug, Clone, Copy)]
pub struct RoomTypesApi<'c>(&'c Client);

impl RoomTypesApi<'_> {
    /// Add a room type.
    ///
    /// With its rate plans. The `ETag` is the version of the hotel.
    ///
    /// Scope: `hotel:write` or `hotel:manage`.
    pub fn create(&self, hotel_id: &str, body: &HotelRoomTypeCreate) -> Request<models::HotelRoomType> {
        Request::new(self.0, Method::POST, "/v1/hotels/{hotel_id}/room-types", &[&hotel_id], json)
            .keyed()
            .body(body)
    }

    /// Get a room type.
    ///
    /// With its rate plans. The `ETag` is the version of the hotel.
    ///
    /// Scope: `hotel:read` or `hotel:write` or `connections:write` or `exports:read` or `hotel:manage`.
    pub fn get(&self, hotel_id: &str, room_type_id: &str) -> Request<models::HotelRoomType> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/room-types/{room_type_id}",
            &[&hotel_id, &room_type_id],
            json,
        )
    }

    /// List the room types.
    ///
    /// Including those that are off sale.
    ///
    /// Scope: `hotel:read` or `hotel:write` or `connections:write` or `exports:read` or `hotel:manage`.
    pub fn list(
        &self,
        hotel_id: &str,
        params: &models::ListRoomTypesParams,
    ) -> Request<models::HotelRoomTypePage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/room-types", &[&hotel_id], json)
            .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(
        &self,
        hotel_id: &str,
        params: &models::ListRoomTypesParams,
    ) -> Pages<models::HotelRoomType> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/room-types", &[&hotel_id], json)
                .query(params),
        )
    }

    /// Change a room type.
    ///
    /// A number of rooms below the rooms held or sold on a night is refused; the problem names the night.
    ///
    /// Scope: `hotel:write` or `hotel:manage`.
    pub fn update(
        &self,
        hotel_id: &str,
        room_type_id: &str,
        body: &HotelRoomTypeUpdate,
    ) -> Request<models::HotelRoomType> {
        Request::new(
            self.0,
            Method::PATCH,
            "/v1/hotels/{hotel_id}/room-types/{room_type_id}",
            &[&hotel_id, &room_type_id],
            json,
        )
        .body(body)
    }
}

/// The operations of the group Rooms.
#[derive(Debug, Clone, Copy)]
pub struct RoomsApi<'c>(&'c Client);

impl RoomsApi<'_> {
    /// Add a room.
    ///
    /// Confirmed stays get rooms automatically. The inventory stays that of the room type, however many rooms have a
    /// number.
    ///
    /// Scope: `hotel:write` or `hotel:manage`.
    pub fn create(&self, hotel_id: &str, body: &RoomCreate) -> Request<models::Room> {
        Request::new(self.0, Method::POST, "/v1/hotels/{hotel_id}/rooms", &[&hotel_id], json)
            .keyed()
            .body(body)
    }

    /// Take a room out of order.
    ///
    /// Each night takes one room of the inventory, and the room's stays get other rooms. A sold-out night becomes
    /// overbooked, and its stay waits for a room. 409 `room-taken` if guests are in it or staff has chosen it for a
    /// stay, while its type has a free room: move them first. The response is the room, whose `outages` have the
    /// period; its first night identifies it.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn create_outage(
        &self,
        hotel_id: &str,
        room_id: &str,
        body: &RoomOutageCreate,
    ) -> Request<models::Room> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/rooms/{room_id}/outages",
            &[&hotel_id, &room_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Remove a room.
    ///
    /// Its stays get other rooms. 409 `room-taken` while guests are in it, or staff has chosen it for a stay.
    ///
    /// Scope: `hotel:write` or `hotel:manage`.
    pub fn delete(&self, hotel_id: &str, room_id: &str) -> Request<()> {
        Request::new(
            self.0,
            Method::DELETE,
            "/v1/hotels/{hotel_id}/rooms/{room_id}",
            &[&hotel_id, &room_id],
            nothing,
        )
    }

    /// Return a room to service.
    ///
    /// Nights that are over stay out of order. Repeating it changes nothing.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn end_outage(&self, hotel_id: &str, room_id: &str, first_night: &str) -> Request<models::Room> {
        Request::new(
            self.0,
            Method::DELETE,
            "/v1/hotels/{hotel_id}/rooms/{room_id}/outages/{first_night}",
            &[&hotel_id, &room_id, &first_night],
            json,
        )
    }

    /// Get a room.
    ///
    /// Returns a numbered room with its condition and its periods out of order.
    ///
    /// Scope: `rooms:read` or `hotel:write` or `rooms:write` or `desk:write` or `exports:read` or `hotel:manage`.
    pub fn get(&self, hotel_id: &str, room_id: &str) -> Request<models::Room> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/rooms/{room_id}",
            &[&hotel_id, &room_id],
            json,
        )
    }

    /// Get a room's calendar feed.
    ///
    /// iCalendar (RFC 5545), for portals: the room's stays, and the nights on which it is out of order or closed by
    /// another portal, or its type is closed or sold out. It has no data about guests.
    pub fn get_calendar(
        &self,
        hotel_id: &str,
        room_id: &str,
        params: &models::GetRoomCalendarParams,
    ) -> Request<Vec<u8>> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/rooms/{room_id}/calendar.ics",
            &[&hotel_id, &room_id],
            bytes,
        )
        .query(params)
    }

    /// Get the address of a room's calendar feed.
    ///
    /// It has the nights on which the room is taken. Keep it secret: it needs no access token.
    ///
    /// Scope: `feeds:read` or `feeds:write` or `hotel:manage`.
    pub fn get_calendar_link(&self, hotel_id: &str, room_id: &str) -> Request<models::RoomCalendarLink> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/rooms/{room_id}/calendar-link",
            &[&hotel_id, &room_id],
            json,
        )
    }

    /// List the rooms.
    ///
    /// By number, with their condition and today's arrivals and departures: the cleaning list. It has no data about
    /// guests, and all staff can read it.
    ///
    /// Scope: `rooms:read` or `hotel:write` or `rooms:write` or `desk:write` or `exports:read` or `hotel:manage`.
    pub fn list(&self, hotel_id: &str, params: &models::ListRoomsParams) -> Request<models::RoomPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/rooms", &[&hotel_id], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, hotel_id: &str, params: &models::ListRoomsParams) -> Pages<models::Room> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/rooms", &[&hotel_id], json)
                .query(params),
        )
    }

    /// Replace the address of a room's calendar feed.
    ///
    /// The earlier address stops working, and so does the earlier `calendar_url` of each of its feeds.
    ///
    /// Scope: `feeds:write` or `hotel:manage`.
    pub fn replace_calendar_link(&self, hotel_id: &str, room_id: &str) -> Request<models::RoomCalendarLink> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/rooms/{room_id}/calendar-link",
            &[&hotel_id, &room_id],
            json,
        )
        .keyed()
    }

    /// Set the condition of a room.
    ///
    /// For housekeepers, receptionists and managers.
    ///
    /// Scope: `rooms:write` or `hotel:manage`.
    pub fn set_condition(
        &self,
        hotel_id: &str,
        room_id: &str,
        body: &RoomConditionUpdate,
    ) -> Request<models::Room> {
        Request::new(
            self.0,
            Method::PUT,
            "/v1/hotels/{hotel_id}/rooms/{room_id}/condition",
            &[&hotel_id, &room_id],
            json,
        )
        .body(body)
    }

    /// Change a room.
    ///
    /// Its type can change under the same conditions under which it can be removed.
    ///
    /// Scope: `hotel:write` or `hotel:manage`.
    pub fn update(&self, hotel_id: &str, room_id: &str, body: &RoomUpdate) -> Request<models::Room> {
        Request::new(
            self.0,
            Method::PATCH,
            "/v1/hotels/{hotel_id}/rooms/{room_id}",
            &[&hotel_id, &room_id],
            json,
        )
        .body(body)
    }
}

/// The operations of the group Sales.
#[derive(Debug, Clone, Copy)]
pub struct SalesApi<'c>(&'c Client);

impl SalesApi<'_> {
    /// Record a sale without a booking.
    ///
    /// It is charged and paid in one step, and counts on the present business day. Cash is rounded to the hotel's
    /// `cash_step_amount`, and goes into the cash book. Send an `Idempotency-Key`, so that a retry makes no second
    /// sale.
    ///
    /// Scope: `billing:write` or `hotel:manage`.
    pub fn create(&self, hotel_id: &str, body: &SaleCreate) -> Request<models::Sale> {
        Request::new(self.0, Method::POST, "/v1/hotels/{hotel_id}/sales", &[&hotel_id], json)
            .keyed()
            .body(body)
    }

    /// Get a sale without a booking.
    ///
    /// With its lines and taxes, from which a till can print a receipt.
    ///
    /// Scope: `payments:read` or `billing:write` or `refunds:write` or `books:read` or `hotel:manage`.
    pub fn get(&self, hotel_id: &str, sale_number: i32) -> Request<models::Sale> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/sales/{sale_number}",
            &[&hotel_id, &sale_number],
            json,
        )
    }

    /// List the sales without a booking.
    ///
    /// The latest first, including those that were reversed.
    ///
    /// Scope: `payments:read` or `billing:write` or `refunds:write` or `books:read` or `hotel:manage`.
    pub fn list(&self, hotel_id: &str, params: &models::ListSalesParams) -> Request<models::SalePage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/sales", &[&hotel_id], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, hotel_id: &str, params: &models::ListSalesParams) -> Pages<models::Sale> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/sales", &[&hotel_id], json)
                .query(params),
        )
    }

    /// Reverse a sale without a booking.
    ///
    /// Takes back all its lines and its payment on the present business day. Staff returns any money by hand.
    /// Repeating it changes nothing.
    ///
    /// Scope: `refunds:write` or `hotel:manage`.
    pub fn reverse(&self, hotel_id: &str, sale_number: i32, body: &SaleReverse) -> Request<models::Sale> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/hotels/{hotel_id}/sales/{sale_number}/reverse",
            &[&hotel_id, &sale_number],
            json,
        )
        .keyed()
        .body(body)
    }
}

/// The operations of the group Search.
#[derive(Debug, Clone, Copy)]
pub struct SearchApi<'c>(&'c Client);

impl SearchApi<'_> {
    /// Get a hotel.
    ///
    /// Returns a hotel with its room types and rate plans. Prices for dates are part of offers.
    pub fn get_hotel_profile(&self, hotel_id: &str) -> Request<models::HotelProfile> {
        Request::new(self.0, Method::GET, "/v1/search/hotels/{hotel_id}", &[&hotel_id], json)
    }

    /// List hotels of a place.
    ///
    /// With dates, returns the hotels that have available rooms, each with its cheapest offer. The total includes all
    /// mandatory taxes except `taxes_at_hotel`, and equals the total of the offer. Without dates, returns all hotels
    /// with their lowest price of a night. In a region or around a point, at most 5,000 hotels are considered: the
    /// best rated or the nearest ones.
    pub fn list_hotels(&self, params: &models::SearchHotelsParams) -> Request<models::HotelList> {
        Request::new(self.0, Method::GET, "/v1/search/hotels", &[], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_hotels_all(&self, params: &models::SearchHotelsParams) -> Pages<models::HotelItem> {
        Pages::new(Request::new(self.0, Method::GET, "/v1/search/hotels", &[], json).query(params))
    }
}

/// The operations of the group SecurityLog.
#[derive(Debug, Clone, Copy)]
pub struct SecurityLogApi<'c>(&'c Client);

impl SecurityLogApi<'_> {
    /// Get the security log.
    ///
    /// Sign-ins and their failures, changes of credentials, roles and clients, consents, exports, erasures, refunds
    /// and charges of saved cards, newest first. Entries are kept for a year, and at most 100,000 of each kind.
    ///
    /// Scope: `cluster:manage`.
    pub fn list(&self, params: &models::ListSecurityEntriesParams) -> Request<models::SecurityEntryPage> {
        Request::new(self.0, Method::GET, "/v1/security-log", &[], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, params: &models::ListSecurityEntriesParams) -> Pages<models::SecurityEntry> {
        Pages::new(Request::new(self.0, Method::GET, "/v1/security-log", &[], json).query(params))
    }

    /// Get the security log of a hotel.
    ///
    /// The entries that name it, newest first: money that went out, lowered prices, roles, exports, and reads of many
    /// guests' data. `getStaff` has the names of the actors.
    ///
    /// Scope: `staff:read` or `staff:write`.
    pub fn list_for_hotel(
        &self,
        hotel_id: &str,
        params: &models::ListHotelSecurityEntriesParams,
    ) -> Request<models::SecurityEntryPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/security-log", &[&hotel_id], json)
            .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_for_hotel_all(
        &self,
        hotel_id: &str,
        params: &models::ListHotelSecurityEntriesParams,
    ) -> Pages<models::SecurityEntry> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/security-log", &[&hotel_id], json)
                .query(params),
        )
    }
}

/// The operations of the group Sessions.
#[derive(Debug, Clone, Copy)]
pub struct SessionsApi<'c>(&'c Client);

impl SessionsApi<'_> {
    /// Sign out of one session.
    ///
    /// Its tokens become invalid within seconds.
    ///
    /// Scope: `profile`.
    pub fn end(&self, session_id: &str) -> Request<()> {
        Request::new(self.0, Method::DELETE, "/v1/sessions/{session_id}", &[&session_id], nothing)
    }

    /// Sign out everywhere.
    ///
    /// Ends all your sessions, also those of apps. Their tokens become invalid within seconds.
    ///
    /// Scope: `profile`.
    pub fn end_all(&self, params: &models::EndSessionsParams) -> Request<()> {
        Request::new(self.0, Method::DELETE, "/v1/sessions", &[], nothing).query(params)
    }

    /// List your sessions.
    ///
    /// Browsers that are signed in, and apps that have access, the latest first. A user has at most 50.
    ///
    /// Scope: `profile`.
    pub fn list(&self, params: &models::ListSessionsParams) -> Request<models::SessionPage> {
        Request::new(self.0, Method::GET, "/v1/sessions", &[], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, params: &models::ListSessionsParams) -> Pages<models::Session> {
        Pages::new(Request::new(self.0, Method::GET, "/v1/sessions", &[], json).query(params))
    }
}

/// The operations of the group SigningKeys.
#[derive(Debug, Clone, Copy)]
pub struct SigningKeysApi<'c>(&'c Client);

impl SigningKeysApi<'_> {
    /// List signing keys.
    ///
    /// All keys whose tokens are accepted: those of access tokens first, oldest first. The keys themselves are at
    /// `GET /oauth/keys`.
    ///
    /// Scope: `cluster:read` or `cluster:manage`.
    pub fn list(&self, params: &models::ListSigningKeysParams) -> Request<models::SigningKeyPage> {
        Request::new(self.0, Method::GET, "/v1/keys", &[], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, params: &models::ListSigningKeysParams) -> Pages<models::SigningKey> {
        Pages::new(Request::new(self.0, Method::GET, "/v1/keys", &[], json).query(params))
    }

    /// Rotate signing keys.
    ///
    /// Generates a key for access tokens and one for ID tokens. They are announced at once and sign after a minute;
    /// the keys before them are then retired, and tokens that these signed stay valid until they expire. Nobody is
    /// signed out. While a key is announced, the request has no effect. Keys also rotate by themselves, every 30
    /// days.
    ///
    /// Scope: `cluster:manage`.
    pub fn rotate(&self) -> Request<models::SigningKeyPage> {
        Request::new(self.0, Method::POST, "/v1/keys", &[], json).keyed()
    }

    /// Withdraw a signing key.
    ///
    /// For a key that may be known to others: tokens that it signed become invalid within seconds, and clients must
    /// sign in again. The only active key cannot be withdrawn: rotate keys first, and wait until the new one is
    /// active.
    ///
    /// Scope: `cluster:manage`.
    pub fn withdraw(&self, key_id: &str) -> Request<()> {
        Request::new(self.0, Method::DELETE, "/v1/keys/{key_id}", &[&key_id], nothing)
    }
}

/// The operations of the group Staff.
#[derive(Debug, Clone, Copy)]
pub struct StaffApi<'c>(&'c Client);

impl StaffApi<'_> {
    /// Get the staff of a hotel.
    ///
    /// For managers of the hotel and administrators.
    ///
    /// Scope: `staff:read` or `staff:write`.
    pub fn get(&self, hotel_id: &str) -> Request<models::Staff> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/staff", &[&hotel_id], json)
    }

    /// Get an invitation.
    ///
    /// It is not found once it is accepted, revoked or expired.
    ///
    /// Scope: `staff:read` or `staff:write`.
    pub fn get_invitation(&self, hotel_id: &str, email: &str) -> Request<models::Invitation> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/hotels/{hotel_id}/invitations/{email}",
            &[&hotel_id, &email],
            json,
        )
    }

    /// Invite somebody to the staff of a hotel.
    ///
    /// By mail. The invitation is valid for 14 days; whoever accepts it gets the role. Its address identifies it.
    ///
    /// Scope: `staff:write`.
    pub fn invite(&self, hotel_id: &str, body: &InvitationCreate) -> Request<models::Invitation> {
        Request::new(self.0, Method::POST, "/v1/hotels/{hotel_id}/invitations", &[&hotel_id], json)
            .keyed()
            .body(body)
    }

    /// Remove a member of staff.
    ///
    /// The user is signed out, and the clients that they have made are revoked, unless somebody has taken them over.
    /// If the hotel's `email` is theirs, it is removed. Nobody can remove themselves: 409 `own-role`.
    ///
    /// Scope: `staff:write`.
    pub fn remove_member(&self, hotel_id: &str, user_id: &str) -> Request<()> {
        Request::new(
            self.0,
            Method::DELETE,
            "/v1/hotels/{hotel_id}/staff/{user_id}",
            &[&hotel_id, &user_id],
            nothing,
        )
    }

    /// Take back an invitation.
    ///
    /// Without effect if there is none.
    ///
    /// Scope: `staff:write`.
    pub fn revoke_invitation(&self, hotel_id: &str, email: &str) -> Request<()> {
        Request::new(
            self.0,
            Method::DELETE,
            "/v1/hotels/{hotel_id}/invitations/{email}",
            &[&hotel_id, &email],
            nothing,
        )
    }

    /// Set the name of a colleague.
    ///
    /// All postings of this user at the hotel show it. It begins as the name of the account, does not follow changes
    /// of the account, and is kept for as long as invoices are. The user can be one of another server, whose postings
    /// were imported. A name that a colleague has gets a number, as in `Ada King(2)`.
    ///
    /// Scope: `staff:write`.
    pub fn set_name(&self, hotel_id: &str, user_id: &str, body: &StaffNameCreate) -> Request<()> {
        Request::new(
            self.0,
            Method::PUT,
            "/v1/hotels/{hotel_id}/staff/{user_id}/name",
            &[&hotel_id, &user_id],
            nothing,
        )
        .body(body)
    }

    /// Change the role of a member of staff.
    ///
    /// The user is signed out, so that new access tokens have the new role. Nobody can change their own: 409
    /// `own-role`.
    ///
    /// Scope: `staff:write`.
    pub fn update_member(&self, hotel_id: &str, user_id: &str, body: &StaffMemberUpdate) -> Request<()> {
        Request::new(
            self.0,
            Method::PATCH,
            "/v1/hotels/{hotel_id}/staff/{user_id}",
            &[&hotel_id, &user_id],
            nothing,
        )
        .body(body)
    }
}

/// The operations of the group Stays.
#[derive(Debug, Clone, Copy)]
pub struct StaysApi<'c>(&'c Client);

impl StaysApi<'_> {
    /// Add rooms.
    ///
    /// For staff: adds rooms of any type and dates to a reservation that is confirmed or checked in. They have the
    /// price and the terms of their offer, and are the last of `stays`; the other rooms stay as they are. No payment
    /// is awaited. A reservation has up to 50 rooms within 60 nights (422). 409 `sold-out`, `stop-sell` or
    /// `stay-restricted`, 410 `offer-expired`. Repeating it adds nothing, unless `If-Match` has the present version.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn add(&self, reservation_id: &str, body: &ReservationStaysCreate) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/stays",
            &[&reservation_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Put a stay into a room.
    ///
    /// The stay is then locked there. 409 `room-taken` with the `night` if another stay has the room or it is out of
    /// order; 409 `sold-out` if the room type of an upgrade has no room left.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn assign_room(
        &self,
        reservation_id: &str,
        stay_id: &str,
        body: &RoomAssignment,
    ) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::PUT,
            "/v1/reservations/{reservation_id}/stays/{stay_id}/room",
            &[&reservation_id, &stay_id],
            json,
        )
        .body(body)
    }

    /// Cancel one room.
    ///
    /// The other rooms stay as they are, and extras for each person follow the guests who are left. `change` in the
    /// response shows the fee and the refund; with `dry_run` nothing else happens. The last room cannot be cancelled
    /// alone (422): cancel the reservation. Repeating it changes nothing.
    ///
    /// Scope: `reservations:write` or `desk:write` or `hotel:manage`.
    pub fn cancel(
        &self,
        reservation_id: &str,
        stay_id: &str,
        body: Option<&StayCancel>,
        params: &models::CancelStayParams,
    ) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/stays/{stay_id}/cancel",
            &[&reservation_id, &stay_id],
            json,
        )
        .query(params)
        .keyed()
        .body(body)
    }

    /// Check one room in.
    ///
    /// Like `checkIn`, and the other rooms stay as they are. 409 `wrong-status` with the `stay_status` if the room is
    /// not expected.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn check_in(&self, reservation_id: &str, stay_id: &str) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/stays/{stay_id}/check-in",
            &[&reservation_id, &stay_id],
            json,
        )
        .keyed()
    }

    /// Check one room out.
    ///
    /// Like `checkOut`, and the other rooms stay as they are. An early departure releases the nights of this room,
    /// and has the fee of its own cancellation policy.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn check_out(
        &self,
        reservation_id: &str,
        stay_id: &str,
        body: Option<&ReservationCheckOut>,
        params: &models::CheckOutStayParams,
    ) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/stays/{stay_id}/check-out",
            &[&reservation_id, &stay_id],
            json,
        )
        .query(params)
        .keyed()
        .body(body)
    }

    /// Get the registration form of a stay.
    ///
    /// 404 until the guest has checked in online or staff has entered it, and after its retention. The `ETag` is the
    /// version of the reservation. Without a recent sign-in, a person gets masked numbers of documents.
    ///
    /// Scope: `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or `exports:read` or
    /// `hotel:manage`.
    pub fn get_registration(&self, reservation_id: &str, stay_id: &str) -> Request<models::RegistrationForm> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/reservations/{reservation_id}/stays/{stay_id}/registration",
            &[&reservation_id, &stay_id],
            json,
        )
    }

    /// List stays by status and room.
    ///
    /// One item for each room. A [till](/docs/guides/tills) finds the guest of a room with it, and charges the stay
    /// by its `id` and `reservation_id`. With `folio:write` alone, only stays that are in house can be listed,
    /// without their dates and amounts.
    ///
    /// Scope: `folio:write` or `reservations:read` or `desk:write` or `billing:write` or `refunds:write` or
    /// `exports:read` or `hotel:manage`.
    pub fn list(&self, hotel_id: &str, params: &models::ListStaysParams) -> Request<models::HotelStayPage> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/stays", &[&hotel_id], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, hotel_id: &str, params: &models::ListStaysParams) -> Pages<models::HotelStay> {
        Pages::new(
            Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/stays", &[&hotel_id], json)
                .query(params),
        )
    }

    /// Mark one room as a no-show.
    ///
    /// Like `noShow`, and the other rooms stay as they are. It has the fee of its own cancellation policy.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn no_show(&self, reservation_id: &str, stay_id: &str) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/stays/{stay_id}/no-show",
            &[&reservation_id, &stay_id],
            json,
        )
        .keyed()
    }

    /// Reinstate one cancelled room.
    ///
    /// Like `reinstateReservation`, for a room that `cancelStay` has cancelled. Repeating it changes nothing.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn reinstate(&self, reservation_id: &str, stay_id: &str) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/stays/{stay_id}/reinstate",
            &[&reservation_id, &stay_id],
            json,
        )
        .keyed()
    }

    /// Release the room of a stay.
    ///
    /// Before check-in. The stay gets its room automatically again, and an upgrade ends.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn release_room(&self, reservation_id: &str, stay_id: &str) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::DELETE,
            "/v1/reservations/{reservation_id}/stays/{stay_id}/room",
            &[&reservation_id, &stay_id],
            json,
        )
    }

    /// Fill in the registration form of a stay.
    ///
    /// Enters the people of one room into the guest register, in place of earlier ones. The guest can from the
    /// confirmation until the room is checked in, and staff also later.
    ///
    /// Scope: `reservations:write` or `desk:write` or `hotel:manage`.
    pub fn set_registration(
        &self,
        reservation_id: &str,
        stay_id: &str,
        body: &RegistrationForm,
    ) -> Request<models::RegistrationForm> {
        Request::new(
            self.0,
            Method::PUT,
            "/v1/reservations/{reservation_id}/stays/{stay_id}/registration",
            &[&reservation_id, &stay_id],
            json,
        )
        .body(body)
    }

    /// Swap the rooms of two stays.
    ///
    /// Both move or neither, each as with `assignRoom`, so no spare room is needed. The response, `If-Match` and
    /// `ETag` are those of the reservation in the path.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn swap_rooms(
        &self,
        reservation_id: &str,
        stay_id: &str,
        body: &RoomSwap,
    ) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/reservations/{reservation_id}/stays/{stay_id}/swap-rooms",
            &[&reservation_id, &stay_id],
            json,
        )
        .keyed()
        .body(body)
    }

    /// Undo the check-in of one room.
    ///
    /// Like `undoCheckIn`: the room is expected again.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn undo_check_in(&self, reservation_id: &str, stay_id: &str) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::DELETE,
            "/v1/reservations/{reservation_id}/stays/{stay_id}/check-in",
            &[&reservation_id, &stay_id],
            json,
        )
    }

    /// Undo the check-out of one room.
    ///
    /// Like `undoCheckOut`. Rooms that were checked out together return together if that has changed a charge of the
    /// whole booking, such as a discount.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn undo_check_out(&self, reservation_id: &str, stay_id: &str) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::DELETE,
            "/v1/reservations/{reservation_id}/stays/{stay_id}/check-out",
            &[&reservation_id, &stay_id],
            json,
        )
    }

    /// Undo the no-show of one room.
    ///
    /// Like `undoNoShow`. Rooms that were marked together return together if that has changed a charge of the whole
    /// booking, such as a discount.
    ///
    /// Scope: `desk:write` or `hotel:manage`.
    pub fn undo_no_show(&self, reservation_id: &str, stay_id: &str) -> Request<models::Reservation> {
        Request::new(
            self.0,
            Method::DELETE,
            "/v1/reservations/{reservation_id}/stays/{stay_id}/no-show",
            &[&reservation_id, &stay_id],
            json,
        )
    }
}

/// The operations of the group StripeAccounts.
#[derive(Debug, Clone, Copy)]
pub struct StripeAccountsApi<'c>(&'c Client);

impl StripeAccountsApi<'_> {
    /// Get a hotel's Stripe account.
    ///
    /// With the address of its webhook and the state of its reconciliation. Secrets are never returned.
    ///
    /// Scope: `bank_details:write`.
    pub fn get(&self, hotel_id: &str) -> Request<models::StripeAccounts> {
        Request::new(self.0, Method::GET, "/v1/hotels/{hotel_id}/stripe-account", &[&hotel_id], json)
    }

    /// Remove a hotel's Stripe account.
    ///
    /// New card payments go to the server's account again. The keys are kept for the refunds and saved cards of
    /// earlier payments.
    ///
    /// Scope: `bank_details:write`.
    pub fn remove(&self, hotel_id: &str) -> Request<()> {
        Request::new(self.0, Method::DELETE, "/v1/hotels/{hotel_id}/stripe-account", &[&hotel_id], nothing)
    }

    /// Set a hotel's Stripe account.
    ///
    /// New card payments of the hotel then go to this account in place of the server's. The keys are tried at Stripe,
    /// and must be of the server's mode. New keys of the same account replace the old ones. Then add an endpoint at
    /// Stripe with the `webhook_url` of the response, and send its `webhook_secret` alone.
    ///
    /// Scope: `bank_details:write`.
    pub fn set(&self, hotel_id: &str, body: &StripeAccountUpdate) -> Request<models::StripeAccounts> {
        Request::new(self.0, Method::PUT, "/v1/hotels/{hotel_id}/stripe-account", &[&hotel_id], json)
            .body(body)
    }
}

/// The operations of the group Templates.
#[derive(Debug, Clone, Copy)]
pub struct TemplatesApi<'c>(&'c Client);

impl TemplatesApi<'_> {
    /// Delete a template.
    ///
    /// An overridden built-in template is restored. A built-in template itself cannot be deleted (409).
    ///
    /// Scope: `templates:manage`.
    pub fn delete(&self, name: &str) -> Request<()> {
        Request::new(self.0, Method::DELETE, "/v1/templates/{name}", &[&name], nothing)
    }

    /// Get a template.
    ///
    /// With its source. For a built-in template that was not overridden, that of this version of the server.
    ///
    /// Scope: `templates:manage`.
    pub fn get(&self, name: &str) -> Request<models::Template> {
        Request::new(self.0, Method::GET, "/v1/templates/{name}", &[&name], json)
    }

    /// Templates.
    ///
    /// Sorted by name, including built-in templates.
    ///
    /// Scope: `templates:manage`.
    pub fn list(&self, params: &models::ListTemplatesParams) -> Request<models::TemplateSummaryPage> {
        Request::new(self.0, Method::GET, "/v1/templates", &[], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, params: &models::ListTemplatesParams) -> Pages<models::TemplateSummary> {
        Pages::new(Request::new(self.0, Method::GET, "/v1/templates", &[], json).query(params))
    }

    /// Store a template.
    ///
    /// Creates or replaces the template. A built-in template is overridden until the stored one is deleted. Its
    /// replacement is rendered with sample data first, and refused if that fails. If it fails later with the data of
    /// a booking, that document is made with the built-in template, and the server logs a warning.
    ///
    /// Scope: `templates:manage`.
    pub fn put(&self, name: &str, body: &TemplateCreate) -> Request<models::Template> {
        Request::new(self.0, Method::PUT, "/v1/templates/{name}", &[&name], json).body(body)
    }
}

/// The operations of the group TestClocks.
#[derive(Debug, Clone, Copy)]
pub struct TestClocksApi<'c>(&'c Client);

impl TestClocksApi<'_> {
    /// Advance a test clock.
    ///
    /// Everything due by then happens in order, each at its time: holds expire, and refunds of no-shows are sent. The
    /// response follows when this is done.
    ///
    /// Scope: `hotel:write` or `hotel:manage`.
    pub fn advance(&self, hotel_id: &str, body: &TestClockAdvance) -> Request<models::TestClock> {
        Request::new(self.0, Method::POST, "/v1/test-clocks/{hotel_id}/advance", &[&hotel_id], json)
            .keyed()
            .body(body)
    }

    /// Create a test clock.
    ///
    /// From then on the hotel has a time of its own. Its offers, holds, cancellation deadlines, rules of the front
    /// desk, mails and events follow it; other hotels, payments and tokens do not. 409 `sandbox-only` unless the bank
    /// is the sandbox bank, `test-clock-exists` if the hotel has one.
    ///
    /// Scope: `hotel:write` or `hotel:manage`.
    pub fn create(&self, body: &TestClockCreate) -> Request<models::TestClock> {
        Request::new(self.0, Method::POST, "/v1/test-clocks", &[], json).keyed().body(body)
    }

    /// Delete a test clock.
    ///
    /// The hotel is back at the server's time. Its open holds expire, and refunds that are due later are sent now.
    /// Other reservations stay, with times that may be in the future.
    ///
    /// Scope: `hotel:write` or `hotel:manage`.
    pub fn delete(&self, hotel_id: &str) -> Request<()> {
        Request::new(self.0, Method::DELETE, "/v1/test-clocks/{hotel_id}", &[&hotel_id], nothing)
    }

    /// Get the test clock of a hotel.
    ///
    /// Returns the present time at the hotel.
    ///
    /// Scope: `hotel:read` or `hotel:write` or `connections:write` or `exports:read` or `hotel:manage`.
    pub fn get(&self, hotel_id: &str) -> Request<models::TestClock> {
        Request::new(self.0, Method::GET, "/v1/test-clocks/{hotel_id}", &[&hotel_id], json)
    }

    /// List the test clocks of the hotels that you manage.
    ///
    /// Sorted by the hotel's id.
    ///
    /// Scope: `hotel:read` or `hotel:write` or `connections:write` or `exports:read` or `hotel:manage`.
    pub fn list(&self, params: &models::ListTestClocksParams) -> Request<models::TestClockPage> {
        Request::new(self.0, Method::GET, "/v1/test-clocks", &[], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, params: &models::ListTestClocksParams) -> Pages<models::TestClock> {
        Pages::new(Request::new(self.0, Method::GET, "/v1/test-clocks", &[], json).query(params))
    }
}

/// The operations of the group Upgrades.
#[derive(Debug, Clone, Copy)]
pub struct UpgradesApi<'c>(&'c Client);

impl UpgradesApi<'_> {
    /// Begin an upgrade.
    ///
    /// Checks the cluster, and sets a barrier in each group whose rules change. These groups refuse changes until
    /// their nodes run the new program. Create a backup first, and restart the nodes once the state is
    /// `waiting_for_restarts`; `auberge upgrade` guides you through these steps. Repeating the request sets the
    /// barriers that are missing. A token from `/v1/cluster/token` is accepted.
    ///
    /// Scope: `cluster:manage`.
    pub fn begin(
        &self,
        body: &ClusterUpgradeBegin,
        params: &models::BeginUpgradeParams,
    ) -> Request<models::ClusterUpgradePlan> {
        Request::new(self.0, Method::POST, "/v1/cluster/upgrade", &[], json).query(params).keyed().body(body)
    }

    /// Call an upgrade off.
    ///
    /// Lifts the barriers, so that the groups continue with the rules that they had. Refused while a node runs the
    /// new rules, and once a group has activated them. A token from `/v1/cluster/token` is accepted.
    ///
    /// Scope: `cluster:manage`.
    pub fn cancel(&self) -> Request<models::ClusterUpgrade> {
        Request::new(self.0, Method::POST, "/v1/cluster/upgrade/cancel", &[], json).keyed()
    }

    /// Get the state of upgrades.
    ///
    /// The rules that the services run, the program of each node, the upgrade in progress, and the last completed
    /// one.
    ///
    /// Scope: `cluster:read` or `cluster:manage`.
    pub fn get(&self) -> Request<models::ClusterUpgrade> {
        Request::new(self.0, Method::GET, "/v1/cluster/upgrade", &[], json)
    }
}

/// The operations of the group Users.
#[derive(Debug, Clone, Copy)]
pub struct UsersApi<'c>(&'c Client);

impl UsersApi<'_> {
    /// Accept invitations.
    ///
    /// For a user with a verified address: accepts all invitations to it. Ends the user's sessions, so that new
    /// access tokens have the new role. A manager cannot accept another role at that hotel: 409 `own-role`.
    ///
    /// Scope: `profile`.
    pub fn accept_invitations(&self) -> Request<()> {
        Request::new(self.0, Method::POST, "/v1/users/me/invitations/accept", &[], nothing).keyed()
    }

    /// Change your email address.
    ///
    /// A link is mailed to the new address, which is the `pending_email` until the link is opened. That ends all
    /// sessions of the account.
    ///
    /// Scope: `profile`.
    pub fn change_email(&self, body: &EmailChange) -> Request<models::User> {
        Request::new(self.0, Method::PUT, "/v1/users/me/email", &[], json).body(body)
    }

    /// Change your password.
    ///
    /// This ends all sessions of the account.
    ///
    /// Scope: `profile`.
    pub fn change_password(&self, body: &PasswordChange) -> Request<models::User> {
        Request::new(self.0, Method::PUT, "/v1/users/me/password", &[], json).body(body)
    }

    /// Close your account.
    ///
    /// Needs the current password, so that nobody can do it with a token alone; without one, set a password with a
    /// link by mail first. All personal data is removed from the account. Bookings remain valid and keep their guest:
    /// `erasePersonalData` anonymises them.
    ///
    /// Scope: `profile`.
    pub fn close_me(&self, body: &UserClose) -> Request<()> {
        Request::new(self.0, Method::DELETE, "/v1/users/me", &[], nothing).body(body)
    }

    /// Set a new password.
    ///
    /// Requires the token of a link from a mail. It works once.
    pub fn confirm_password_reset(&self, body: &PasswordResetConfirm) -> Request<()> {
        Request::new(self.0, Method::POST, "/v1/users/password-reset/confirm", &[], nothing)
            .keyed()
            .body(body)
    }

    /// Export your data.
    ///
    /// Your account, the reservations that you have made, and their payments and reviews. Once your address is
    /// verified, also all other reservations with that address. Needs the scopes `reservations:read` and
    /// `payments:read` as well, and a recent sign-in.
    ///
    /// Scope: `profile`.
    pub fn export_me(&self) -> Request<models::PrivacyExport> {
        Request::new(self.0, Method::GET, "/v1/users/me/export", &[], json)
    }

    /// Get an account.
    ///
    /// For operators, who find its id in the security log. A closed account is not found.
    ///
    /// Scope: `cluster:read` or `cluster:manage`.
    pub fn get(&self, user_id: &str) -> Request<models::User> {
        Request::new(self.0, Method::GET, "/v1/users/{user_id}", &[&user_id], json)
    }

    /// Get your account.
    ///
    /// The account of the user who has signed in. Clients that act for themselves have none (403 `not-a-user`).
    ///
    /// Scope: `profile`.
    pub fn get_me(&self) -> Request<models::User> {
        Request::new(self.0, Method::GET, "/v1/users/me", &[], json)
    }

    /// List accounts.
    ///
    /// Sorted by email address. More than 20 accounts within an hour need a recent sign-in, and are in the security
    /// log.
    ///
    /// Scope: `cluster:read` or `cluster:manage`.
    pub fn list(&self, params: &models::ListUsersParams) -> Request<models::UserPage> {
        Request::new(self.0, Method::GET, "/v1/users", &[], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, params: &models::ListUsersParams) -> Pages<models::User> {
        Pages::new(Request::new(self.0, Method::GET, "/v1/users", &[], json).query(params))
    }

    /// Create an account.
    ///
    /// The response does not reveal whether the address has an account. If it has one, its owner is notified by
    /// email.
    pub fn register(&self, body: &UserCreate) -> Request<models::Registration> {
        Request::new(self.0, Method::POST, "/v1/users", &[], json).keyed().body(body)
    }

    /// Request a password reset.
    ///
    /// The response does not reveal whether the address has an account.
    pub fn request_password_reset(&self, body: &PasswordResetCreate) -> Request<()> {
        Request::new(self.0, Method::POST, "/v1/users/password-reset", &[], nothing).keyed().body(body)
    }

    /// Send the verification mail again.
    ///
    /// Does nothing if the address is verified, or if a mail was sent recently.
    ///
    /// Scope: `profile`.
    pub fn resend_verification(&self) -> Request<()> {
        Request::new(self.0, Method::POST, "/v1/users/me/verification", &[], nothing).keyed()
    }

    /// Turn off two-step verification.
    ///
    /// For a user who has lost the authenticator app and the recovery codes. Make sure that it is the user who asks.
    /// The owner of the account is notified by email.
    ///
    /// Scope: `cluster:manage`.
    pub fn reset_second_factor(&self, body: &SecondFactorReset) -> Request<()> {
        Request::new(self.0, Method::POST, "/v1/users/second-factor-reset", &[], nothing).keyed().body(body)
    }

    /// Set roles.
    ///
    /// Replaces all roles of an account and notifies its owner by mail. The account's address must be verified,
    /// unless all roles are taken away.
    ///
    /// Scope: `cluster:manage`.
    pub fn set_roles(&self, body: &UserRolesUpdate) -> Request<models::User> {
        Request::new(self.0, Method::PUT, "/v1/users/roles", &[], json).body(body)
    }

    /// Change your account.
    ///
    /// Its name or its language. `changeEmail` and `changePassword` change the rest.
    ///
    /// Scope: `profile`.
    pub fn update_me(&self, body: &UserUpdate) -> Request<models::User> {
        Request::new(self.0, Method::PATCH, "/v1/users/me", &[], json).body(body)
    }

    /// Verify an email address.
    ///
    /// Requires the token of a link from a mail. It works once.
    pub fn verify_email(&self, body: &EmailVerify) -> Request<()> {
        Request::new(self.0, Method::POST, "/v1/users/verify-email", &[], nothing).keyed().body(body)
    }
}

/// The operations of the group WebhookEndpoints.
#[derive(Debug, Clone, Copy)]
pub struct WebhookEndpointsApi<'c>(&'c Client);

impl WebhookEndpointsApi<'_> {
    /// Create a webhook endpoint.
    ///
    /// Events that happen from now on are posted to the URL, as in `GET /v1/events`, with a header
    /// `Auberge-Signature: t=SECONDS,v1=HEX`: the HMAC-SHA256 of `SECONDS.BODY` under the `secret` of the response.
    /// Check it, and that the time is recent. Any response with a status of 2xx within 10 seconds accepts the event.
    /// Otherwise the event is posted again, after growing pauses, for three days; later events of the same object
    /// wait. Events can come more than once: ignore ids that you have processed. For OAuth clients only, with a token
    /// of their own.
    ///
    /// Scope: `reservations:read` or `payments:read` or `invoices:read` or `hotel:read` or `rates:read` or
    /// `rooms:read` or `stays:read` or `profile` or `cluster:manage` or `hotel:write` or `rates:write` or
    /// `rooms:write` or `desk:write` or `billing:write` or `refunds:write` or `books:read` or `channel:write` or
    /// `connections:write` or `exports:read` or `hotel:manage`.
    pub fn create(&self, body: &WebhookEndpointCreate) -> Request<models::WebhookEndpoint> {
        Request::new(self.0, Method::POST, "/v1/webhook-endpoints", &[], json).keyed().body(body)
    }

    /// Delete a webhook endpoint.
    ///
    /// With its deliveries. The events stay in the feed.
    ///
    /// Scope: `reservations:read` or `payments:read` or `invoices:read` or `hotel:read` or `rates:read` or
    /// `rooms:read` or `stays:read` or `profile` or `cluster:manage` or `hotel:write` or `rates:write` or
    /// `rooms:write` or `desk:write` or `billing:write` or `refunds:write` or `books:read` or `channel:write` or
    /// `connections:write` or `exports:read` or `hotel:manage`.
    pub fn delete(&self, endpoint_id: &str) -> Request<()> {
        Request::new(self.0, Method::DELETE, "/v1/webhook-endpoints/{endpoint_id}", &[&endpoint_id], nothing)
    }

    /// Get a webhook endpoint.
    ///
    /// Without its secret, which is only in the responses that create or rotate it.
    ///
    /// Scope: `reservations:read` or `payments:read` or `invoices:read` or `hotel:read` or `rates:read` or
    /// `rooms:read` or `stays:read` or `profile` or `cluster:manage` or `hotel:write` or `rates:write` or
    /// `rooms:write` or `desk:write` or `billing:write` or `refunds:write` or `books:read` or `channel:write` or
    /// `connections:write` or `exports:read` or `hotel:manage`.
    pub fn get(&self, endpoint_id: &str) -> Request<models::WebhookEndpoint> {
        Request::new(self.0, Method::GET, "/v1/webhook-endpoints/{endpoint_id}", &[&endpoint_id], json)
    }

    /// List webhook endpoints.
    ///
    /// Your own, oldest first.
    ///
    /// Scope: `reservations:read` or `payments:read` or `invoices:read` or `hotel:read` or `rates:read` or
    /// `rooms:read` or `stays:read` or `profile` or `cluster:manage` or `hotel:write` or `rates:write` or
    /// `rooms:write` or `desk:write` or `billing:write` or `refunds:write` or `books:read` or `channel:write` or
    /// `connections:write` or `exports:read` or `hotel:manage`.
    pub fn list(&self, params: &models::ListWebhookEndpointsParams) -> Request<models::WebhookEndpointPage> {
        Request::new(self.0, Method::GET, "/v1/webhook-endpoints", &[], json).query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_all(&self, params: &models::ListWebhookEndpointsParams) -> Pages<models::WebhookEndpoint> {
        Pages::new(Request::new(self.0, Method::GET, "/v1/webhook-endpoints", &[], json).query(params))
    }

    /// List deliveries to a webhook endpoint.
    ///
    /// Those of the newest events first, with their attempts, for 30 days.
    ///
    /// Scope: `reservations:read` or `payments:read` or `invoices:read` or `hotel:read` or `rates:read` or
    /// `rooms:read` or `stays:read` or `profile` or `cluster:manage` or `hotel:write` or `rates:write` or
    /// `rooms:write` or `desk:write` or `billing:write` or `refunds:write` or `books:read` or `channel:write` or
    /// `connections:write` or `exports:read` or `hotel:manage`.
    pub fn list_deliveries(
        &self,
        endpoint_id: &str,
        params: &models::ListWebhookDeliveriesParams,
    ) -> Request<models::WebhookDeliveryPage> {
        Request::new(
            self.0,
            Method::GET,
            "/v1/webhook-endpoints/{endpoint_id}/deliveries",
            &[&endpoint_id],
            json,
        )
        .query(params)
    }

    /// Returns the items of all pages. Pages are read when they are needed.
    pub fn list_deliveries_all(
        &self,
        endpoint_id: &str,
        params: &models::ListWebhookDeliveriesParams,
    ) -> Pages<models::WebhookDelivery> {
        Pages::new(
            Request::new(
                self.0,
                Method::GET,
                "/v1/webhook-endpoints/{endpoint_id}/deliveries",
                &[&endpoint_id],
                json,
            )
            .query(params),
        )
    }

    /// Deliver an event again.
    ///
    /// For any event that you may see and that is in the feed, also if it was delivered before or the endpoint's
    /// filter excludes it. The id of a delivery is that of its event.
    ///
    /// Scope: `reservations:read` or `payments:read` or `invoices:read` or `hotel:read` or `rates:read` or
    /// `rooms:read` or `stays:read` or `profile` or `cluster:manage` or `hotel:write` or `rates:write` or
    /// `rooms:write` or `desk:write` or `billing:write` or `refunds:write` or `books:read` or `channel:write` or
    /// `connections:write` or `exports:read` or `hotel:manage`.
    pub fn replay_delivery(&self, endpoint_id: &str, event_id: &str) -> Request<models::WebhookDelivery> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/webhook-endpoints/{endpoint_id}/deliveries/{event_id}/replay",
            &[&endpoint_id, &event_id],
            json,
        )
        .keyed()
    }

    /// Rotate the secret of a webhook endpoint.
    ///
    /// The response contains the new secret. For a day, deliveries are signed with both secrets (two `v1` in the
    /// header), so that you can change your installations one after another.
    ///
    /// Scope: `reservations:read` or `payments:read` or `invoices:read` or `hotel:read` or `rates:read` or
    /// `rooms:read` or `stays:read` or `profile` or `cluster:manage` or `hotel:write` or `rates:write` or
    /// `rooms:write` or `desk:write` or `billing:write` or `refunds:write` or `books:read` or `channel:write` or
    /// `connections:write` or `exports:read` or `hotel:manage`.
    pub fn rotate_secret(&self, endpoint_id: &str) -> Request<models::WebhookEndpoint> {
        Request::new(
            self.0,
            Method::POST,
            "/v1/webhook-endpoints/{endpoint_id}/rotate-secret",
            &[&endpoint_id],
            json,
        )
        .keyed()
    }

    /// Test a webhook endpoint.
    ///
    /// Delivers an event of the type `webhook_endpoint.test`. The response has the delivery, whose attempts are in
    /// `GET /v1/webhook-endpoints/{endpoint_id}/deliveries`.
    ///
    /// Scope: `reservations:read` or `payments:read` or `invoices:read` or `hotel:read` or `rates:read` or
    /// `rooms:read` or `stays:read` or `profile` or `cluster:manage` or `hotel:write` or `rates:write` or
    /// `rooms:write` or `desk:write` or `billing:write` or `refunds:write` or `books:read` or `channel:write` or
    /// `connections:write` or `exports:read` or `hotel:manage`.
    pub fn test(&self, endpoint_id: &str) -> Request<models::WebhookDelivery> {
        Request::new(self.0, Method::POST, "/v1/webhook-endpoints/{endpoint_id}/test", &[&endpoint_id], json)
            .keyed()
    }

    /// Change a webhook endpoint.
    ///
    /// Also enables and disables it. No event is lost while it is disabled, if it is enabled again within 30 days.
    ///
    /// Scope: `reservations:read` or `payments:read` or `invoices:read` or `hotel:read` or `rates:read` or
    /// `rooms:read` or `stays:read` or `profile` or `cluster:manage` or `hotel:write` or `rates:write` or
    /// `rooms:write` or `desk:write` or `billing:write` or `refunds:write` or `books:read` or `channel:write` or
    /// `connections:write` or `exports:read` or `hotel:manage`.
    pub fn update(
        &self,
        endpoint_id: &str,
        body: &WebhookEndpointUpdate,
    ) -> Request<models::WebhookEndpoint> {
        Request::new(self.0, Method::PATCH, "/v1/webhook-endpoints/{endpoint_id}", &[&endpoint_id], json)
            .body(body)
    }
}
