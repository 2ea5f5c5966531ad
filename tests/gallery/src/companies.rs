//! A sample company.

use contracts::reservations::{Company, CompanyDetails, CompanyKind, CreateCompany};
use domain::{HotelId, Percent};

use crate::Gallery;

impl Gallery {
    /// A travel agent that pays the rooms.
    pub(crate) async fn company(&self, hotel: HotelId) -> Company {
        let details = CompanyDetails {
            name: "Nordwind Reisen".to_owned(),
            kind: CompanyKind::Agent,
            address: "Kai 1".to_owned(),
            city: "Hamburg".to_owned(),
            country: "DE".to_owned(),
            commission_percent: Percent::from_basis_points(1_000),
            ..CompanyDetails::default()
        };
        self.as_administrator(CreateCompany { hotel, details }).await
    }
}
