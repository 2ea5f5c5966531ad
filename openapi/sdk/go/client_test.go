package auberge

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"
)

var ctx = context.Background()

func TestConcurrentCallsShareOneTokenRequest(t *testing.T) {
	server, client := start(t)
	var calls sync.WaitGroup
	for i := 0; i < 20; i++ {
		calls.Add(1)
		go func() {
			defer calls.Done()
			if _, err := client.Reservations.Get(ctx, "rsv_1"); err != nil {
				t.Error(err)
			}
		}()
	}
	calls.Wait()
	if server.tokens != 1 {
		t.Errorf("%d tokens were requested", server.tokens)
	}
}

func TestTokensAreRenewedBeforeTheyExpire(t *testing.T) {
	server, client := start(t)
	// Less than `renewBefore`: each call gets a new token.
	server.lifetime = 29
	for i := 0; i < 2; i++ {
		if _, err := client.Reservations.Get(ctx, "rsv_1"); err != nil {
			t.Fatal(err)
		}
	}
	if server.tokens != 2 {
		t.Errorf("%d tokens were requested", server.tokens)
	}
}

func TestARefusedTokenIsRenewedOnce(t *testing.T) {
	server, client := start(t)
	server.revoked = "token-1"
	if _, err := client.Reservations.Create(ctx, &ReservationCreate{}); err != nil {
		t.Fatal(err)
	}
	if len(server.seen) != 2 || server.seen[0].key != server.seen[1].key {
		t.Errorf("requests: %+v", server.seen)
	}
	server.revoked = "token-2"
	server.steps = []http.HandlerFunc{refuse(401, "unauthenticated", "")}
	if _, err := client.Reservations.Get(ctx, "rsv_1"); CodeOf(err) != ProblemCodeUnauthenticated {
		t.Errorf("the second refusal: %v", err)
	}
}

func TestWrongCredentialsAreReported(t *testing.T) {
	server, _ := start(t)
	client, _ := New(Config{URL: server.URL, ClientID: "cli_2", ClientSecret: "wrong"})
	_, err := client.Reservations.Get(ctx, "rsv_1")
	if CodeOf(err) != "invalid_client" || !strings.Contains(err.Error(), "unknown client") {
		t.Errorf("%v", err)
	}
}

func TestRetriesKeepTheIdempotencyKey(t *testing.T) {
	server, client := start(t, drop, refuse(503, "unavailable", ""), refuse(429, "rate-limited", "1"))
	reservation, err := client.Reservations.Create(ctx, &ReservationCreate{Offer: "v4.local.x"})
	if err != nil || reservation.Status != ReservationStatusHeld {
		t.Fatal(reservation, err)
	}
	if len(server.seen) != 4 {
		t.Fatalf("%d requests", len(server.seen))
	}
	for _, request := range server.seen {
		if request.key == "" || request.key != server.seen[0].key || request.body != server.seen[0].body {
			t.Errorf("differs from the first: %+v", request)
		}
	}
	if wait := server.seen[3].at.Sub(server.seen[2].at); wait < time.Second {
		t.Errorf("waited %s in spite of Retry-After: 1", wait)
	}
}

func TestARequestForASecretHasNoKeyAndIsNotRepeated(t *testing.T) {
	server, client := start(t, drop)
	if _, err := client.Clients.RotateSecret(ctx, "cli_1", nil); err == nil || len(server.seen) != 1 || server.seen[0].key != "" {
		t.Errorf("%v after %+v", err, server.seen)
	}
}

func TestOperationsOfTheClusterHaveNumbersInPathsAndKeys(t *testing.T) {
	server, client := start(t, succeed("{}"), succeed("{}"))
	if _, err := client.Groups.Get(ctx, "reservations", 0); err != nil || server.seen[0].url != "/v1/cluster/groups/reservations/0" {
		t.Fatal(err, server.seen)
	}
	_, err := client.Nodes.Drain(ctx, "n1", nil, &DrainNodeParams{DryRun: Ptr(true)})
	if drain := server.seen[1]; err != nil || drain.url != "/v1/cluster/nodes/n1/drain?dry_run=true" || drain.key == "" {
		t.Error(err, drain)
	}
}

func TestValuesOfNewerServersAreRead(t *testing.T) {
	_, client := start(t, succeed(`{"status":"upgraded","new_member":1}`))
	if reservation, err := client.Reservations.Get(ctx, "rsv_1"); err != nil || reservation.Status != "upgraded" {
		t.Error(reservation, err)
	}
}

func TestFinalRefusalsAndLongWaitsAreNotRepeated(t *testing.T) {
	server, client := start(t, refuse(409, "sold-out", ""), refuse(429, "rate-limited", "3600"))
	_, err := client.Reservations.Create(ctx, &ReservationCreate{})
	if CodeOf(err) != ProblemCodeSoldOut {
		t.Error(err)
	}
	_, err = client.Reservations.Create(ctx, &ReservationCreate{})
	var problem *Problem
	if !errors.As(err, &problem) || problem.RetryAfter != time.Hour {
		t.Error(err)
	}
	if len(server.seen) != 2 {
		t.Errorf("%d requests", len(server.seen))
	}
}

func TestRetriesEnd(t *testing.T) {
	bad := refuse(502, "", "")
	server, client := start(t, bad, bad, bad, bad, bad)
	if _, err := client.Reservations.Get(ctx, "rsv_1"); err == nil || len(server.seen) != 4 {
		t.Errorf("%v after %d requests", err, len(server.seen))
	}
}

func TestADeadlineEndsTheWait(t *testing.T) {
	_, client := start(t, refuse(503, "unavailable", "30"))
	limited, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	begin := time.Now()
	if _, err := client.Reservations.Get(limited, "rsv_1"); CodeOf(err) != ProblemCodeUnavailable {
		t.Error(err)
	}
	if took := time.Since(begin); took > 2*time.Second {
		t.Errorf("waited %s", took)
	}
}

func TestProblemsHaveTheirMembers(t *testing.T) {
	_, client := start(t, func(writer http.ResponseWriter, _ *http.Request) {
		answer(writer, 410, `{"type":"/problems/offer-expired","title":"The offer has expired","status":410,"detail":"Use the new one.",
			"errors":[{"pointer":"/offer","code":"invalid","detail":"expired"}],"offer":{"offer":"v4.local.new"}}`)
	})
	_, err := client.Reservations.Create(ctx, &ReservationCreate{})
	want := "auberge: The offer has expired (410 offer-expired): Use the new one.; /offer: expired [request request-1]"
	if err == nil || err.Error() != want {
		t.Errorf("%v", err)
	}
	var problem *Problem
	var offer Offer
	if !errors.As(err, &problem) || !problem.Member("offer", &offer) || offer.Offer != "v4.local.new" {
		t.Errorf("%+v", problem)
	}
}

func TestListsReadAllPages(t *testing.T) {
	server, client := start(t,
		succeed(`{"items":[{"id":"rsv_1"},{"id":"rsv_2"}],"next_cursor":"a/b"}`),
		succeed(`{"items":[],"next_cursor":"c"}`),
		succeed(`{"items":[{"id":"rsv_3"}],"next_cursor":null}`),
		refuse(400, "bad-cursor", ""))
	var ids []string
	list := client.Reservations.ListAll(ctx, &ListReservationsParams{Status: "confirmed", Limit: 2})
	if len(server.seen) != 0 {
		t.Error("a page was read before it was needed")
	}
	for list.Next() {
		ids = append(ids, list.Item().ID)
	}
	if list.Err() != nil || strings.Join(ids, " ") != "rsv_1 rsv_2 rsv_3" {
		t.Error(ids, list.Err())
	}
	if url := server.seen[1].url; url != "/v1/reservations?cursor=a%2Fb&limit=2&status=confirmed" {
		t.Error(url)
	}
	var last error
	client.Reservations.ListAll(ctx, nil).All(func(_ Reservation, err error) bool {
		last = err
		return true
	})
	if CodeOf(last) != ProblemCodeBadCursor {
		t.Error(last)
	}
}

func TestAnIncompleteListIsAnErrorUnlessItIsAllowed(t *testing.T) {
	incomplete := succeed(`{"items":[{"id":"rsv_1"}],"next_cursor":null,"unreachable":["reservations/1"]}`)
	_, client := start(t, incomplete, incomplete)
	var unreachable *UnreachableError
	list := client.Reservations.ListAll(ctx, nil)
	if list.Next() || !errors.As(list.Err(), &unreachable) || unreachable.Shards[0] != "reservations/1" {
		t.Error(list.Err())
	}
	list = client.Reservations.ListAll(ctx, nil).AllowPartial()
	if !list.Next() || list.Item().ID != "rsv_1" || list.Next() || list.Err() != nil {
		t.Error(list.Err())
	}
}

func TestOptionsAndFiles(t *testing.T) {
	server, client := start(t, succeed("%PDF-1.7"))
	var header http.Header
	pdf, err := client.Reservations.GetConfirmation(ctx, "rsv/1", ReceiveHeader(&header))
	if err != nil || string(pdf) != "%PDF-1.7" || header.Get("ETag") != `"7"` {
		t.Error(pdf, err, header)
	}
	_, err = client.Reservations.Cancel(ctx, "rsv_1", nil, IfMatch(`"7"`), IdempotencyKey("order-17"))
	if err != nil {
		t.Error(err)
	}
	if server.seen[0].url != "/v1/reservations/rsv%2F1/confirmation.pdf" {
		t.Error(server.seen[0].url)
	}
	if cancel := server.seen[1]; cancel.key != "order-17" || cancel.header.Get("If-Match") != `"7"` || cancel.body != "" {
		t.Errorf("%+v", cancel)
	}
	for _, id := range []string{"", ".."} {
		if _, err := client.Reservations.Get(ctx, id); err == nil {
			t.Errorf("the id %q was sent", id)
		}
	}
}

func TestUpdatesTellAbsentFromNull(t *testing.T) {
	server, client := start(t)
	_, err := client.Reservations.Update(ctx, "rsv_1", &ReservationUpdate{
		Guest: &GuestUpdate{Email: Ptr("a@example.org"), Phone: Set("+49 30 1")}, Requests: Null[string](),
	})
	if want := `{"guest":{"email":"a@example.org","phone":"+49 30 1"},"requests":null}`; err != nil || server.seen[0].body != want {
		t.Error(err, server.seen[0].body)
	}
	_, err = client.RatePlans.Update(ctx, "htl_1", "rmt_1", "rpl_1", &HotelRatePlanUpdate{AdultAmounts: &map[string]*int64{"1": nil}}, nil)
	if want := `{"adult_amounts":{"1":null}}`; err != nil || server.seen[1].body != want {
		t.Error(err, server.seen[1].body)
	}
}

func TestConfigIsChecked(t *testing.T) {
	for _, config := range []Config{
		{}, {URL: "hotels.example"}, {URL: "https://a.example", ClientID: "cli_1"},
		{URL: "https://a.example", ClientID: "cli_1", ClientSecret: "s", Token: StaticToken("t")},
	} {
		if _, err := New(config); err == nil {
			t.Errorf("%+v was accepted", config)
		}
	}
}
