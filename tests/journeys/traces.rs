//! Spans: a collector sees the steps of a request, up to the mail that it causes later.

use std::collections::HashMap;

use opentelemetry_proto::tonic::collector::trace::v1::ExportTraceServiceRequest;
use opentelemetry_proto::tonic::trace::v1::Span;
use prost::Message;
use serde_json::json;
use test_support::{Stay, TestServer, WebhookReceiver, eventually};

use crate::journeys::text;

const TRACE: &str = "4bf92f3577b34da6a3ce929d0e0e4736";

/// The spans of the trace that the collector got so far, by their ids.
fn spans(collector: &WebhookReceiver) -> HashMap<Vec<u8>, Span> {
    let requests = collector.received().into_iter().map(|received| {
        assert_eq!(received.headers["content-type"], "application/x-protobuf");
        ExportTraceServiceRequest::decode(received.body.as_slice()).unwrap()
    });
    let resources = requests.flat_map(|request| request.resource_spans);
    let spans = resources.flat_map(|resource| resource.scope_spans).flat_map(|scope| scope.spans);
    let ours = spans.filter(|span| data_encoding::HEXLOWER.encode(&span.trace_id) == TRACE);
    ours.map(|span| (span.span_id.clone(), span)).collect()
}

#[tokio::test]
async fn a_collector_gets_one_trace_from_the_request_to_the_bank_and_the_mail() {
    let collector = WebhookReceiver::start().await;
    let endpoint = collector.url.trim_end_matches("/hooks");
    let server = TestServer::plan()
        .variable("AUBERGE_TRACES__ENDPOINT", endpoint)
        .variable("AUBERGE_TRACES__SHARE", "0")
        .open()
        .await;
    let partner = server.booker().await;
    let offer = partner.offer(&server.hotel_id("river").await, &Stay::from_day(30, 1), "Flexible").await;
    let held = partner.hold(&offer, "ann@guest.example").await;
    let payment = json!({"reservation_id": text(&held["id"]), "payment_method": "pm_card_visa"});
    let parent = format!("00-{TRACE}-00f067aa0ba902b7-01");
    partner.post("/v1/payments", &payment).header("traceparent", &parent).await.expect(201);

    let found = eventually("the spans of the payment", || async {
        let found = spans(&collector);
        found.values().any(|span| span.name == "payments: MailReceipt").then_some(found)
    })
    .await;
    let named =
        |name: &str| found.values().find(|span| span.name == name).unwrap_or_else(|| panic!("no {name}"));
    let parent_of = |span: &Span| found.get(&span.parent_span_id).map(|parent| parent.name.clone());
    let request = named("POST /v1/payments");
    assert_eq!(data_encoding::HEXLOWER.encode(&request.parent_span_id), "00f067aa0ba902b7");
    let create = named("reservations.StartPayment");
    assert_eq!(parent_of(create).as_deref(), Some("POST /v1/payments"));
    for effect in ["payments: CreateIntent", "payments: Confirm", "payments: MailReceipt"] {
        let span = named(effect);
        assert!(
            parent_of(span).is_some_and(|parent| parent == create.name || parent.starts_with("payments")),
            "{effect}"
        );
        assert!(span.start_time_unix_nano >= request.start_time_unix_nano && span.end_time_unix_nano > 0);
    }
    let bank: Vec<&Span> = found.values().filter(|span| span.name == "bank").collect();
    assert!(bank.len() >= 2, "the intent is created and confirmed");
    assert!(bank.iter().all(|span| parent_of(span).is_some_and(|parent| parent.starts_with("payments: "))));
}
