package auberge

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"
)

// Version is the version of this package.
const Version = "0.2.0"

// Config says how to reach the API and as whom. Only URL is required: searching needs no credentials.
type Config struct {
	// URL is the address of the server, such as https://hotels.example.
	URL string

	// ClientID and ClientSecret are the credentials of an OAuth client. Access tokens are requested when they are needed.
	ClientID     string
	ClientSecret string
	// Scopes limits the access tokens. By default they have all scopes of the client.
	Scopes []string
	// Token returns an access token, instead of ClientID and ClientSecret. It is called for each request, and can be called
	// concurrently. [StaticToken] is for a token that you already have.
	Token TokenFunc

	// Timeout is the time that each try may take. By default 30 s.
	Timeout time.Duration
	// Tries is how often a request is sent at most. By default 4; 1 turns retries off.
	Tries int
	// HTTPClient sends the requests. By default [http.DefaultClient].
	HTTPClient *http.Client
}

// Client is a client of the API. It is safe for concurrent use, and meant to be kept: it stores the access token.
type Client struct {
	groups
	url    string
	config Config
	tokens *tokens
}

// New returns a client. It sends no request yet.
func New(config Config) (*Client, error) {
	address, err := url.Parse(config.URL)
	if err != nil || address.Host == "" || (address.Scheme != "https" && address.Scheme != "http") {
		return nil, fmt.Errorf("auberge: Config.URL is %q; it must be an address such as https://hotels.example", config.URL)
	}
	if (config.ClientID == "") != (config.ClientSecret == "") {
		return nil, errors.New("auberge: Config needs both ClientID and ClientSecret, or none of them")
	}
	if config.ClientID != "" && config.Token != nil {
		return nil, errors.New("auberge: Config has ClientID and Token; only one of them can be used")
	}
	if config.Timeout <= 0 {
		config.Timeout = 30 * time.Second
	}
	if config.Tries <= 0 {
		config.Tries = 4
	}
	if config.HTTPClient == nil {
		config.HTTPClient = http.DefaultClient
	}
	client := &Client{url: strings.TrimRight(config.URL, "/"), config: config}
	client.groups = newGroups(client)
	if config.ClientID != "" {
		client.tokens = newTokens(client)
	}
	return client, nil
}
