//! Sends the spans of this process to a collector, by OTLP over HTTP.

use anyhow::Context;
use group::{Span, SpanKind, SpanRecorder};
use opentelemetry::trace::{SpanContext, SpanId, Status, TraceFlags, TraceId, TraceState};
use opentelemetry::{InstrumentationScope, KeyValue};
use opentelemetry_http::{Bytes, HttpClient, HttpError, Request, Response};
use opentelemetry_otlp::{Protocol, SpanExporter, WithExportConfig, WithHttpConfig};
use opentelemetry_sdk::Resource;
use opentelemetry_sdk::trace::{BatchSpanProcessor, SpanData, SpanEvents, SpanLinks, SpanProcessor};

use crate::settings::Traces;

/// Where OTLP over HTTP takes spans, below the collector's address.
const PATH: &str = "/v1/traces";

/// Exports the spans of this process from now on, if the settings name a collector. `node` distinguishes the nodes of a cluster.
///
/// # Errors
/// When the collector's address is not valid.
pub fn export(settings: &Traces, node: &str) -> anyhow::Result<()> {
    let Some(endpoint) = &settings.endpoint else { return Ok(()) };
    let client = Client { http: reqwest::Client::new(), runtime: tokio::runtime::Handle::current() };
    let exporter = SpanExporter::builder()
        .with_http()
        .with_http_client(client)
        .with_protocol(Protocol::HttpBinary)
        .with_endpoint(format!("{}{PATH}", endpoint.trim_end_matches('/')))
        .build()
        .context("the address in `traces.endpoint`")?;
    let mut processor = BatchSpanProcessor::builder(exporter).build();
    let attributes = [
        KeyValue::new("service.name", "auberge"),
        KeyValue::new("service.version", env!("CARGO_PKG_VERSION")),
        KeyValue::new("service.instance.id", node.to_owned()),
    ];
    processor.set_resource(&Resource::builder_empty().with_attributes(attributes).build());
    group::record_spans(Exporter { processor, share: settings.share });
    Ok(())
}

/// Queues spans, which a thread of the processor sends every few seconds. If the collector is too slow, spans are dropped.
struct Exporter {
    processor: BatchSpanProcessor,
    share: f64,
}

impl SpanRecorder for Exporter {
    fn samples(&self) -> bool {
        rand::random::<f64>() < self.share
    }

    fn record(&self, span: Span) {
        self.processor.on_end(converted(span));
    }
}

fn converted(span: Span) -> SpanData {
    let (trace, id, parent) = span.context.ids();
    let state = span.context.state().and_then(|state| state.parse::<TraceState>().ok()).unwrap_or_default();
    let trace = TraceId::from_bytes(trace.to_be_bytes());
    let kind = match span.kind {
        SpanKind::Server => opentelemetry::trace::SpanKind::Server,
        SpanKind::Client => opentelemetry::trace::SpanKind::Client,
        SpanKind::Consumer => opentelemetry::trace::SpanKind::Consumer,
        SpanKind::Internal => opentelemetry::trace::SpanKind::Internal,
    };
    SpanData {
        span_context: SpanContext::new(
            trace,
            SpanId::from_bytes(id.to_be_bytes()),
            TraceFlags::SAMPLED,
            false,
            state,
        ),
        parent_span_id: SpanId::from_bytes(parent.to_be_bytes()),
        parent_span_is_remote: span.kind == SpanKind::Server,
        span_kind: kind,
        name: span.name.into(),
        start_time: span.began,
        end_time: span.ended,
        attributes: span.attributes.into_iter().map(|(name, value)| KeyValue::new(name, value)).collect(),
        dropped_attributes_count: 0,
        events: SpanEvents::default(),
        links: SpanLinks::default(),
        status: if span.failed { Status::error("") } else { Status::Unset },
        instrumentation_scope: InstrumentationScope::builder("auberge").build(),
    }
}

/// The HTTP client of the other parts of the program. The processor's thread has no runtime of its own.
#[derive(Debug)]
struct Client {
    http: reqwest::Client,
    runtime: tokio::runtime::Handle,
}

#[async_trait::async_trait]
impl HttpClient for Client {
    async fn send_bytes(&self, request: Request<Bytes>) -> Result<Response<Bytes>, HttpError> {
        let http = self.http.clone();
        let sent = self.runtime.spawn(async move {
            let response = http.execute(request.try_into()?).await?;
            let status = response.status();
            let body = response.bytes().await?;
            Ok(Response::builder().status(status).body(body)?)
        });
        sent.await?
    }
}
