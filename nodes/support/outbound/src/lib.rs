//! HTTP requests to addresses that users choose: webhook endpoints and calendar feeds.
//!
//! Invariant: with [`AddressRule::Public`], no request reaches this machine or its private network.
//!
//! Deliberately absent: retries, and proxies, which could lead to an address that is not allowed.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};
use std::time::Duration;

pub use reqwest::Client;
use reqwest::Url;
use reqwest::dns::{Addrs, Name, Resolve, Resolving};

/// Where requests may go.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AddressRule {
    /// `https`, at public addresses.
    Public,
    /// Also `http` and private addresses: for development on one machine, and for receivers in the own network.
    Any,
}

/// Why a URL is not allowed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum UrlError {
    #[error("must be an absolute URL, such as https://example.com/webhooks")]
    Malformed,
    #[error("must begin with https://")]
    Scheme,
    #[error("must not contain a user name or a password")]
    Credentials,
    #[error("must not contain a fragment")]
    Fragment,
    #[error("must not be a private or local address")]
    Private,
}

/// Checks a URL. The addresses of a host name are checked by the [`client`], at each connection.
///
/// # Errors
/// If the rule does not allow it.
pub fn check_url(text: &str, rule: AddressRule) -> Result<Url, UrlError> {
    let url = Url::parse(text).map_err(|_| UrlError::Malformed)?;
    let host = url.host_str().filter(|host| !host.is_empty()).ok_or(UrlError::Malformed)?;
    match (url.scheme(), rule) {
        ("https", _) | ("http", AddressRule::Any) => {}
        _ => return Err(UrlError::Scheme),
    }
    if !url.username().is_empty() || url.password().is_some() {
        return Err(UrlError::Credentials);
    }
    if url.fragment().is_some() {
        return Err(UrlError::Fragment);
    }
    // The parser has converted other forms of an address, such as `0x7f.1`.
    let literal = host.trim_start_matches('[').trim_end_matches(']').parse::<IpAddr>().ok();
    if rule == AddressRule::Public && literal.is_some_and(|address| !is_public(address)) {
        return Err(UrlError::Private);
    }
    Ok(url)
}

/// A client that connects only to allowed addresses. It follows up to `redirects_max` redirects, to allowed URLs.
///
/// # Errors
/// When TLS is not available.
pub fn client(
    rule: AddressRule,
    user_agent: &str,
    timeout: Duration,
    redirects_max: usize,
) -> reqwest::Result<reqwest::Client> {
    let redirects = reqwest::redirect::Policy::custom(move |attempt| {
        let is_allowed =
            attempt.previous().len() <= redirects_max && check_url(attempt.url().as_str(), rule).is_ok();
        if is_allowed { attempt.follow() } else { attempt.stop() }
    });
    let builder =
        reqwest::Client::builder().user_agent(user_agent).timeout(timeout).redirect(redirects).referer(false);
    builder.no_proxy().dns_resolver(std::sync::Arc::new(Resolver(rule))).build()
}

/// Why a request of the [`client`] found no address, if that is why it failed.
pub fn resolve_error(error: &reqwest::Error) -> Option<ResolveError> {
    std::iter::successors(std::error::Error::source(error), |cause| cause.source())
        .find_map(|cause| cause.downcast_ref().copied())
}

/// Resolves host names to addresses that are allowed. The connection goes to one of the returned addresses, so that a second
/// resolution with another result (DNS rebinding) has no effect.
#[derive(Debug)]
struct Resolver(AddressRule);

/// Why a host name was not resolved.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum ResolveError {
    #[error("the host is unknown")]
    Unknown,
    #[error("the host has no public address")]
    Private,
}

impl Resolve for Resolver {
    fn resolve(&self, name: Name) -> Resolving {
        let rule = self.0;
        Box::pin(async move {
            let found =
                tokio::net::lookup_host((name.as_str(), 0)).await.map_err(|_| ResolveError::Unknown)?;
            let mut found: Vec<_> = found.collect();
            if found.is_empty() {
                return Err(ResolveError::Unknown.into());
            }
            found.retain(|address| rule == AddressRule::Any || is_public(address.ip()));
            if found.is_empty() {
                return Err(ResolveError::Private.into());
            }
            Ok(Box::new(found.into_iter()) as Addrs)
        })
    }
}

/// Whether an address is reachable from the whole internet, by the special-purpose registries of IANA.
fn is_public(address: IpAddr) -> bool {
    match address {
        IpAddr::V4(address) => is_public_v4(address),
        IpAddr::V6(address) => is_public_v6(address),
    }
}

/// Source: <https://www.iana.org/assignments/iana-ipv4-special-registry>.
fn is_public_v4(address: Ipv4Addr) -> bool {
    let special = match address.octets() {
        // This network, private, loopback.
        [0 | 10 | 127, ..] => true,
        // Shared by carriers (RFC 6598).
        [100, second, ..] => second & 0xc0 == 64,
        // Link-local, with the metadata services of clouds.
        [169, 254, ..] => true,
        [172, second, ..] => second & 0xf0 == 16,
        // IETF protocols, documentation, 6to4 relays, private.
        [192, 0, 0 | 2, _] | [192, 88, 99, _] | [192, 168, ..] => true,
        // Benchmarks, documentation.
        [198, 18 | 19, ..] | [198, 51, 100, _] | [203, 0, 113, _] => true,
        // Multicast, reserved, broadcast.
        [first, ..] => first >= 224,
    };
    !special
}

/// Source: <https://www.iana.org/assignments/iana-ipv6-special-registry>.
fn is_public_v6(address: Ipv6Addr) -> bool {
    let embedded = |high: u16, low: u16| {
        let [a, b] = high.to_be_bytes();
        let [c, d] = low.to_be_bytes();
        is_public_v4(Ipv4Addr::new(a, b, c, d))
    };
    match address.segments() {
        // Addresses that contain an IPv4 address: mapped, NAT64, 6to4.
        [0, 0, 0, 0, 0, 0xffff, high, low] | [0x64, 0xff9b, 0, 0, 0, 0, high, low] => embedded(high, low),
        [0x2002, high, low, ..] => embedded(high, low),
        // IETF protocols with Teredo, documentation.
        [0x2001, second, ..] if second < 0x200 || second == 0xdb8 => false,
        [0x3fff, second, ..] if second < 0x1000 => false,
        // Global unicast is 2000::/3.
        [first, ..] => first & 0xe000 == 0x2000,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_addresses_of_the_internet_are_public() {
        for text in [
            "8.8.8.8",
            "100.63.0.1",
            "100.128.0.1",
            "172.15.0.1",
            "172.32.0.1",
            "192.0.1.1",
            "223.255.255.255",
        ] {
            assert!(is_public(text.parse().unwrap()), "{text}");
        }
        for text in
            ["2001:4860:4860::8888", "2a00:1450::1", "::ffff:8.8.8.8", "64:ff9b::8.8.8.8", "2002:808:808::1"]
        {
            assert!(is_public(text.parse().unwrap()), "{text}");
        }
        for text in [
            "0.0.0.0",
            "10.1.2.3",
            "100.64.0.1",
            "127.0.0.1",
            "127.9.9.9",
            "169.254.169.254",
            "172.16.0.1",
            "172.31.255.1",
            "192.0.0.1",
            "192.0.2.1",
            "192.88.99.1",
            "192.168.0.1",
            "198.18.0.1",
            "198.51.100.1",
            "203.0.113.1",
            "224.0.0.1",
            "240.0.0.1",
            "255.255.255.255",
        ] {
            assert!(!is_public(text.parse().unwrap()), "{text}");
        }
        for text in [
            "::",
            "::1",
            "::127.0.0.1",
            "::ffff:127.0.0.1",
            "::ffff:169.254.169.254",
            "64:ff9b::10.0.0.1",
            "64:ff9b:1::1",
            "100::1",
            "2001::1",
            "2001:db8::1",
            "2002:7f00:1::",
            "3fff::1",
            "fc00::1",
            "fd00:ec2::254",
            "fe80::1",
            "fec0::1",
            "ff02::1",
        ] {
            assert!(!is_public(text.parse().unwrap()), "{text}");
        }
    }

    #[test]
    fn urls_are_https_at_public_addresses_unless_all_are_allowed() {
        use UrlError::{Credentials, Fragment, Malformed, Private, Scheme};
        for (text, public, any) in [
            ("https://example.com/hooks?a=b", Ok(()), Ok(())),
            ("https://8.8.8.8:8443/", Ok(()), Ok(())),
            ("http://example.com/", Err(Scheme), Ok(())),
            ("ftp://example.com/", Err(Scheme), Err(Scheme)),
            ("https://127.0.0.1/", Err(Private), Ok(())),
            ("https://0x7f.1/", Err(Private), Ok(())),
            ("https://2130706433/", Err(Private), Ok(())),
            ("https://[::1]/", Err(Private), Ok(())),
            ("https://[::ffff:10.0.0.1]/", Err(Private), Ok(())),
            ("https://user@example.com/", Err(Credentials), Err(Credentials)),
            ("https://example.com/#x", Err(Fragment), Err(Fragment)),
            ("example.com", Err(Malformed), Err(Malformed)),
            ("https://", Err(Malformed), Err(Malformed)),
            ("", Err(Malformed), Err(Malformed)),
        ] {
            assert_eq!(check_url(text, AddressRule::Public).map(drop), public, "{text}");
            assert_eq!(check_url(text, AddressRule::Any).map(drop), any, "{text}");
        }
    }

    #[tokio::test]
    async fn host_names_with_private_addresses_only_are_not_resolved() {
        let resolve = |rule| Resolver(rule).resolve("localhost".parse().unwrap());
        let Err(error) = resolve(AddressRule::Public).await else { panic!("resolved") };
        assert_eq!(error.downcast_ref(), Some(&ResolveError::Private));
        assert!(resolve(AddressRule::Any).await.unwrap().all(|address| address.ip().is_loopback()));
    }
}
