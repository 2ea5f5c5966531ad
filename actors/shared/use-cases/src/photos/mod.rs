//! Adds an uploaded photo or logo to a hotel.

mod jpeg;
mod prepare;

use std::sync::LazyLock;

use contracts::search::{AddPhoto, ListPhotos, Photo, PhotoSubject, Refusal};
use domain::{HotelId, PhotoId};
use group::work::{FairQueue, Lane, Meter};
use group::{Call, Client, Failure};
use tokio::time::Instant;

pub use self::prepare::{FILE_BYTES_MAX, PhotoError};

/// One photo is prepared at a time: it takes a processor, and up to 450 MB. Hotels take turns.
static PREPARING: LazyLock<FairQueue> = LazyLock::new(|| FairQueue::new(1, 1));

/// A file and its description.
#[allow(missing_debug_implementations, reason = "a file is not for logs")]
pub struct Upload {
    pub hotel: HotelId,
    pub file: Vec<u8>,
    pub alt_text: String,
    pub subject: PhotoSubject,
}

/// Prepares and stores a photo, or returns why the file cannot be one. Preparing takes some seconds, which are added to the call's
/// deadline. So check that the caller manages the hotel before the file is received.
///
/// # Errors
/// As [`AddPhoto`].
pub async fn add(
    client: &Client,
    call: &Call,
    upload: Upload,
) -> Result<Result<Photo, PhotoError>, Failure<Refusal>> {
    let Upload { hotel, file, alt_text, subject } = upload;
    let start = Instant::now();
    let prepare = if subject == PhotoSubject::Logo { prepare::prepare_logo } else { prepare::prepare };
    let (photo, files) =
        match in_turn(hotel, call.meter.clone(), move || prepare(hotel, &file, alt_text)).await {
            Some(Ok(prepared)) => prepared,
            Some(Err(error)) => return Ok(Err(error)),
            None => return Ok(Err(PhotoError::Damaged)),
        };
    let mut id = photo.id;
    let call = Call { deadline: call.deadline + start.elapsed(), ..call.clone() };
    // A file that is shown elsewhere, such as the bathroom of another room type, becomes a second photo.
    let known = client.call(&call, ListPhotos { hotel }).await?;
    while known.iter().any(|other| other.id == id && other.subject != subject) {
        id = PhotoId::of_file(hotel, &id.0.to_be_bytes());
    }
    let photos = client.call(&call, AddPhoto { hotel, photo: Photo { id, subject, ..photo }, files }).await?;
    photos.into_iter().find(|photo| photo.id == id).map(Ok).ok_or(Failure::Refused(Refusal::NoSuchPhoto))
}

/// Prepares a photo on a thread of its own, when no other one is being prepared. `None` after a panic.
async fn in_turn<T: Send + 'static>(
    hotel: HotelId,
    meter: Option<Meter>,
    prepare: impl FnOnce() -> T + Send + 'static,
) -> Option<T> {
    let place = PREPARING.enter(meter.as_ref(), Lane::Own(Lane::key(hotel))).await;
    let preparing = tokio::task::spawn_blocking(move || {
        // The work goes on if the client disconnects, so its place stays taken.
        let _place = place;
        Meter::time(meter.as_ref(), prepare)
    });
    preparing.await.inspect_err(|error| tracing::error!(%error, "preparing a photo failed")).ok()
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;
    use tokio::sync::oneshot;

    use super::*;

    #[tokio::test]
    async fn a_disconnect_does_not_let_a_second_photo_be_decoded() {
        let (begin, begun) = oneshot::channel();
        let (end, ended) = oneshot::channel::<()>();
        let upload = tokio::spawn(in_turn(HotelId(1), None, move || {
            begin.send(()).unwrap();
            ended.blocking_recv().is_ok()
        }));
        begun.await.unwrap();
        upload.abort();
        assert!(upload.await.is_err());
        assert!(
            PREPARING.enter(None, Lane::Own(2)).now_or_never().is_none(),
            "another photo can be decoded beside the first"
        );
        drop(end);
        assert!(in_turn(HotelId(2), None, || ()).await.is_some());
    }
}
