package auberge

import "strings"

// UnreachableError ends an [Iterator] when a page lacks the items of shards that did not answer. List again later, or use
// [Iterator.AllowPartial].
type UnreachableError struct {
	// Shards are their names, such as reservations/3.
	Shards []string
}

// Error names the shards.
func (err *UnreachableError) Error() string {
	return "auberge: the list is incomplete: no answer from " + strings.Join(err.Shards, ", ")
}

type page[T any] struct {
	items []T
	// The cursor of the next page, if there is one.
	cursor      *string
	unreachable []string
}

// Iterator returns the items of a list one by one, and reads its pages when they are needed:
//
//	reservations := client.Reservations.ListAll(ctx, nil)
//	for reservations.Next() {
//		fmt.Println(reservations.Item().ID)
//	}
//	if err := reservations.Err(); err != nil { … }
type Iterator[T any] struct {
	next    func(cursor string) (*page[T], error)
	partial bool
	items   []T
	item    T
	cursor  string
	ended   bool
	err     error
}

// AllowPartial leaves out the items of shards that do not answer, instead of ending with an [UnreachableError].
func (iterator *Iterator[T]) AllowPartial() *Iterator[T] {
	iterator.partial = true
	return iterator
}

// Next goes to the next item. It returns false after the last one, and after an error.
func (iterator *Iterator[T]) Next() bool {
	for len(iterator.items) == 0 {
		if iterator.ended {
			return false
		}
		page, err := iterator.next(iterator.cursor)
		if err == nil && len(page.unreachable) > 0 && !iterator.partial {
			err = &UnreachableError{Shards: page.unreachable}
		}
		if err != nil {
			iterator.err, iterator.ended = err, true
			return false
		}
		iterator.items = page.items
		if page.cursor == nil {
			iterator.ended = true
		} else {
			iterator.cursor = *page.cursor
		}
	}
	iterator.item, iterator.items = iterator.items[0], iterator.items[1:]
	return true
}

// Item returns the current item.
func (iterator *Iterator[T]) Item() T { return iterator.item }

// Err returns the error that ended the list, or nil.
func (iterator *Iterator[T]) Err() error { return iterator.err }

// All is for loops of Go 1.23 and newer:
//
//	for reservation, err := range client.Reservations.ListAll(ctx, nil).All { … }
func (iterator *Iterator[T]) All(yield func(T, error) bool) {
	for iterator.Next() {
		if !yield(iterator.Item(), nil) {
			return
		}
	}
	if iterator.err != nil {
		var none T
		yield(none, iterator.err)
	}
}
