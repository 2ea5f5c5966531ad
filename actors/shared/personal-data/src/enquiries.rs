//! Finds a person's enquiries at hotels.

use contracts::privacy::AddressHash;
use contracts::reservations::{Enquiry, EnquiryDetails, FindEnquiries, RecordPart};
use domain::search_words::is_same_name;
use poem_openapi::Object;

use crate::{PersonalData, Records, Result};

/// An enquiry in an export.
#[derive(Object, edge::WriteJson)]
pub(crate) struct ExportedEnquiry {
    /// `enq_…`
    id: String,
    /// The hotel
    hotel_id: String,
    #[oai(flatten)]
    details: api_types::Members<EnquiryDetails>,
    /// When it was sent
    created_at: edge::Instant,
}

impl From<Enquiry> for ExportedEnquiry {
    fn from(enquiry: Enquiry) -> Self {
        Self {
            id: enquiry.id.to_string(),
            hotel_id: enquiry.hotel.to_string(),
            details: enquiry.details.into(),
            created_at: enquiry.created_at.into(),
        }
    }
}

impl PersonalData {
    /// Those with the address of the request. An enquiry has no guest record, so a request by record finds those at its hotel that
    /// have its address and its name.
    pub(crate) async fn find_enquiries(&self, records: &Records) -> Result<Vec<Enquiry>> {
        let mut enquiries = Vec::new();
        if let Some(address) = records.subject.address {
            for slot in self.shards("reservations")? {
                enquiries.extend(self.call(FindEnquiries { slot, address }).await?);
            }
            return Ok(enquiries);
        }
        for guest in records.guests.iter().filter(|guest| guest.part == RecordPart::Whole) {
            let record = &guest.record;
            let Some(address) = record.details.email.as_deref().map(AddressHash::of) else { continue };
            let all = self.call(FindEnquiries { slot: record.hotel.slot(), address }).await?;
            let is_own = |one: &Enquiry| {
                one.hotel == record.hotel && is_same_name(&one.details.name, &record.details.name)
            };
            enquiries.extend(all.into_iter().filter(is_own));
        }
        Ok(enquiries)
    }
}
