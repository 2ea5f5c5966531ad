//! The protocol server: its self-description, and tool calls.

use poem::http::request::Parts;
use rmcp::handler::server::common::reject_cursor;
use rmcp::model::{
    CallToolRequestParams, CallToolResponse, CallToolResult, ErrorData, Implementation, ListToolsResult,
    PaginatedRequestParams, ServerCapabilities, ServerConfig, Tool,
};
use rmcp::service::RequestContext;
use rmcp::{RoleServer, ServerHandler};

use crate::endpoint::Visit;
use crate::problem::Failed;
use crate::tools::{self, Entry};
use crate::{Settings, challenge};

pub(crate) struct BookingServer {
    info: ServerConfig,
    tools: Vec<Entry>,
}

impl BookingServer {
    pub fn new(settings: &Settings) -> Self {
        let Settings { brand_name, public_url, is_sandbox, .. } = settings;
        let pay = if *is_sandbox {
            "pay with pay_reservation. This is a test store: no money moves, and only test cards are accepted"
        } else {
            "give the guest the link of get_payment_link, since card data never passes through this connection"
        };
        let instructions = format!(
            "Hotels of {brand_name}. To book: search_hotels with dates, list_offers of a hotel, reserve_room, then {pay}. \
             A room is held for some minutes until it is paid. All prices are totals with taxes. Ask the guest before you \
             reserve, pay or cancel, and name the amount. Searching needs no sign-in."
        );
        let identity = Implementation::new("auberge", env!("CARGO_PKG_VERSION"))
            .with_title(brand_name.clone())
            .with_website_url(public_url.clone());
        let info = ServerConfig::new(ServerCapabilities::builder().enable_tools().build())
            .with_server_info(identity)
            .with_instructions(instructions);
        Self { info, tools: tools::all(settings) }
    }

    fn find(&self, name: &str) -> Option<&Entry> {
        self.tools.iter().find(|entry| entry.definition.name == name)
    }
}

impl ServerHandler for BookingServer {
    fn get_info(&self) -> ServerConfig {
        self.info.clone()
    }

    fn get_tool(&self, name: &str) -> Option<Tool> {
        self.find(name).map(|entry| entry.definition.clone())
    }

    async fn list_tools(
        &self,
        request: Option<PaginatedRequestParams>,
        _context: RequestContext<RoleServer>,
    ) -> Result<ListToolsResult, ErrorData> {
        reject_cursor(request.as_ref())?;
        let definitions = self.tools.iter().map(|entry| entry.definition.clone()).collect();
        Ok(ListToolsResult::with_all_items(definitions))
    }

    async fn call_tool(
        &self,
        request: CallToolRequestParams,
        context: RequestContext<RoleServer>,
    ) -> Result<CallToolResponse, ErrorData> {
        let Some(entry) = self.find(&request.name) else {
            return Err(ErrorData::invalid_params(format!("there is no tool `{}`", request.name), None));
        };
        let visit = context.extensions.get::<Parts>().and_then(|parts| parts.extensions.get::<Visit>());
        let visit = visit.cloned().ok_or_else(|| ErrorData::internal_error("not an HTTP request", None))?;
        let result = (entry.call)(visit.clone(), request.arguments.unwrap_or_default()).await;
        Ok(match result {
            Ok(reply) => CallToolResult::structured(reply),
            Err(failed) => {
                if let Failed::Problem(problem) = &failed
                    && challenge::needs_token(problem)
                {
                    let _ = visit.denied.set((**problem).clone());
                }
                failed.to_result()
            }
        }
        .into())
    }
}
