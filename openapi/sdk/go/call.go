package auberge

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"
)

// call is one operation with its arguments.
type call struct {
	method string
	path   string
	query  url.Values
	body   any
	// Whether the operation takes an idempotency key.
	keyed bool
}

// Option changes a single call.
type Option func(*settings)

type settings struct {
	header   http.Header
	received *http.Header
}

// IdempotencyKey replaces the random key that identifies a request. For 24 hours, a request with the same key and body returns
// the same result: store the key with your order, and you can repeat the request after a crash.
func IdempotencyKey(key string) Option { return Header("Idempotency-Key", key) }

// IfMatch makes a change conditional: it is refused with [ProblemCodePreconditionFailed] if the resource has changed since you
// read this ETag. See [ReceiveHeader].
func IfMatch(etag string) Option { return Header("If-Match", etag) }

// Header adds a header to the request, such as Accept-Language for searches or Prefer for payments.
func Header(name, value string) Option {
	return func(settings *settings) { settings.header.Set(name, value) }
}

// ReceiveHeader stores the header of the response, which has the ETag and the X-Request-Id.
func ReceiveHeader(header *http.Header) Option {
	return func(settings *settings) { settings.received = header }
}

func send[T any](ctx context.Context, client *Client, call call, options []Option) (*T, error) {
	response, err := client.do(ctx, call, "application/json", options)
	if err != nil {
		return nil, err
	}
	result := new(T)
	if err := response.decode(result); err != nil {
		return nil, err
	}
	return result, nil
}

func sendForBytes(ctx context.Context, client *Client, call call, options []Option) ([]byte, error) {
	response, err := client.do(ctx, call, "*/*", options)
	if err != nil {
		return nil, err
	}
	return response.body, nil
}

func sendForNothing(ctx context.Context, client *Client, call call, options []Option) error {
	_, err := client.do(ctx, call, "*/*", options)
	return err
}

// do sends a call with an access token. If the token is refused, it is renewed once.
func (client *Client) do(ctx context.Context, call call, accept string, options []Option) (*response, error) {
	if strings.HasSuffix(call.path, "/") || strings.Contains(call.path, "//") {
		return nil, errors.New("auberge: an id or name that the operation needs is empty")
	}
	settings := settings{header: http.Header{"Accept": {accept}}}
	if call.keyed {
		settings.header.Set("Idempotency-Key", newKey())
	}
	for _, option := range options {
		option(&settings)
	}
	request := request{method: call.method, url: client.url + call.path, header: settings.header}
	if len(call.query) > 0 {
		request.url += "?" + call.query.Encode()
	}
	if call.body != nil {
		body, err := json.Marshal(call.body)
		if err != nil {
			return nil, fmt.Errorf("auberge: the body cannot be encoded: %w", err)
		}
		request.body = body
		request.header.Set("Content-Type", "application/json")
	}
	switch call.method {
	case http.MethodGet, http.MethodPut, http.MethodDelete:
		request.repeatable = true
	default:
		request.repeatable = call.keyed
	}

	token, err := client.authorize(ctx, &request, "")
	if err != nil {
		return nil, err
	}
	response, err := client.sendRepeatedly(ctx, request)
	var problem *Problem
	if client.tokens != nil && errors.As(err, &problem) && problem.Status == http.StatusUnauthorized {
		if _, err := client.authorize(ctx, &request, token); err != nil {
			return nil, err
		}
		response, err = client.sendRepeatedly(ctx, request)
	}
	if err != nil {
		return nil, err
	}
	if settings.received != nil {
		*settings.received = response.header
	}
	return response, nil
}

// authorize adds an access token that is not the refused one, if the client has credentials.
func (client *Client) authorize(ctx context.Context, request *request, refused string) (string, error) {
	var token string
	var err error
	switch {
	case client.tokens != nil:
		token, err = client.tokens.get(ctx, refused)
	case client.config.Token != nil:
		token, err = client.config.Token(ctx)
	default:
		return "", nil
	}
	if err != nil {
		return "", err
	}
	request.header.Set("Authorization", "Bearer "+token)
	return token, nil
}

// expand fills the placeholders of a path. Empty values leave an empty segment, which do refuses, and so do "." and "..", which
// servers and proxies would resolve.
func expand(template string, values ...any) string {
	for _, argument := range values {
		value := fmt.Sprint(argument)
		start, end := strings.IndexByte(template, '{'), strings.IndexByte(template, '}')
		if value == "." || value == ".." {
			value = ""
		}
		template = template[:start] + url.PathEscape(value) + template[end+1:]
	}
	return template
}

// set adds a parameter unless it is empty.
func set(query url.Values, name string, value any) {
	switch value := value.(type) {
	case time.Time:
		if !value.IsZero() {
			query.Set(name, value.Format(time.RFC3339Nano))
		}
	case *bool:
		if value != nil {
			query.Set(name, fmt.Sprint(*value))
		}
	default:
		if text := fmt.Sprint(value); text != "" && text != "0" {
			query.Set(name, text)
		}
	}
}

// optional keeps a nil pointer from becoming the body `null`.
func optional[T any](body *T) any {
	if body == nil {
		return nil
	}
	return body
}

type response struct {
	header http.Header
	body   []byte
}

func (response *response) decode(target any) error {
	if err := json.NewDecoder(bytes.NewReader(response.body)).Decode(target); err != nil {
		return fmt.Errorf("auberge: the response %s is not what the API documents: %w", response.header.Get("X-Request-Id"), err)
	}
	return nil
}
