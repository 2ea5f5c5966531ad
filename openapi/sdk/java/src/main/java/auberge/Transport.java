package auberge;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Sends requests: with an access token, and again if that is safe and can help. */
final class Transport {
    private final Auberge.Builder settings;
    private final HttpClient http;
    private final Tokens tokens;

    Transport(Auberge.Builder settings) {
        this.settings = settings;
        // Without TLS, HTTP/2 would begin with an upgrade that not every proxy understands.
        HttpClient.Version version = settings.url.getScheme().equals("https") ? HttpClient.Version.HTTP_2 : HttpClient.Version.HTTP_1_1;
        this.http =
                settings.http != null ? settings.http : HttpClient.newBuilder().version(version).connectTimeout(settings.timeout).build();
        this.tokens = settings.clientId == null ? null : new Tokens(this, settings);
    }

    <T> T send(Call call, RequestOptions options, Class<T> type) {
        return decode(exchange(call, options, "application/json"), type);
    }

    byte[] sendForBytes(Call call, RequestOptions options) {
        return exchange(call, options, "*/*").body();
    }

    static <T> T decode(HttpResponse<byte[]> response, Class<T> type) {
        try {
            return Json.MAPPER.readValue(response.body(), type);
        } catch (IOException error) {
            String id = response.headers().firstValue("X-Request-Id").orElse("");
            throw new AubergeException("The response " + id + " is not what the API documents: " + error.getMessage(), error);
        }
    }

    /** Sends a call. If its access token is refused, the token is renewed once. */
    private HttpResponse<byte[]> exchange(Call call, RequestOptions options, String accept) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(settings.url + call.target())).setHeader("Accept", accept);
        if (call.body() == null) {
            request.method(call.method(), BodyPublishers.noBody());
        } else {
            request.setHeader("Content-Type", "application/json").method(call.method(), BodyPublishers.ofByteArray(encode(call.body())));
        }
        if (call.keyed()) {
            request.setHeader("Idempotency-Key", UUID.randomUUID().toString());
        }
        options.headers.forEach(request::setHeader);

        HttpResponse<byte[]> response;
        String token = tokens != null ? tokens.get(null) : settings.token != null ? settings.token.get() : null;
        if (token != null) {
            request.setHeader("Authorization", "Bearer " + token);
        }
        try {
            response = sendRepeatedly(request, call.isRepeatable());
        } catch (Problem problem) {
            if (tokens == null || problem.status() != 401) {
                throw problem;
            }
            request.setHeader("Authorization", "Bearer " + tokens.get(token));
            response = sendRepeatedly(request, call.isRepeatable());
        }
        options.received.accept(response.headers());
        return response;
    }

    private static byte[] encode(Object body) {
        try {
            return Json.MAPPER.writeValueAsBytes(body);
        } catch (IOException error) {
            throw new AubergeException("The body cannot be encoded: " + error.getMessage(), error);
        }
    }

    /** Sends a request until it succeeds, is refused for good, or has been tried often enough. */
    HttpResponse<byte[]> sendRepeatedly(HttpRequest.Builder request, boolean repeatable) {
        HttpRequest built = request.setHeader("User-Agent", "auberge-java/" + Auberge.VERSION).build();
        for (int sent = 1;; sent++) {
            Duration wait = Retry.backoff(sent);
            try {
                HttpResponse<byte[]> response = sendOnce(built);
                if (response.statusCode() < 300) {
                    return response;
                }
                Problem problem = Problem.of(response.statusCode(), response.body(),
                        response.headers().firstValue("X-Request-Id").orElse(null), Retry.after(response.headers()));
                if (!repeatable || sent >= settings.tries || !problem.isTemporary()
                        || problem.retryAfter().compareTo(Retry.LONGEST_WAIT) > 0) {
                    throw problem;
                }
                wait = problem.retryAfter().isZero() ? wait : problem.retryAfter();
            } catch (IOException error) {
                if (!repeatable || sent >= settings.tries) {
                    throw new AubergeException(
                            built.method() + " " + built.uri().resolve(built.uri().getRawPath()) + " failed: " + error, error);
                }
            }
            try {
                Thread.sleep(wait.toMillis());
            } catch (InterruptedException error) {
                throw interrupted(error);
            }
        }
    }

    /** The timeout of HttpRequest ends with the headers of the response, this one with its body. */
    private HttpResponse<byte[]> sendOnce(HttpRequest request) throws IOException {
        CompletableFuture<HttpResponse<byte[]>> response = http.sendAsync(request, HttpResponse.BodyHandlers.ofByteArray());
        try {
            return response.get(settings.timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException error) {
            response.cancel(true);
            throw new IOException("no response within " + settings.timeout.toMillis() + " ms", error);
        } catch (InterruptedException error) {
            response.cancel(true);
            throw interrupted(error);
        } catch (ExecutionException error) {
            throw error.getCause() instanceof IOException cause ? cause : new IOException(error.getCause());
        }
    }

    private static AubergeException interrupted(InterruptedException error) {
        Thread.currentThread().interrupt();
        return new AubergeException("The thread was interrupted while it waited for a response", error);
    }
}
