// Sunder client adapter for franz-go: producers and consumers. groups.go adds groups and transactions.
package main

import (
	"context"
	"errors"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
)

var client *kgo.Client

func serve(ctx context.Context, r request) {
	var err error
	response := line{}
	switch r.Do {
	case "hello":
		response["library"], response["version"] = "franz-go", moduleVersion("github.com/twmb/franz-go")
	case "producer", "consumer":
		response["ignored"] = configure(r.Config)
		if r.Config["group.id"] == "" && r.Config["transactional.id"] == "" { // otherwise created by "subscribe"
			client, err = kgo.NewClient(options...)
		}
	case "send":
		topic, number := partition(r.Key)
		record := &kgo.Record{Topic: topic, Partition: number, Key: r.RecordKey, Value: r.Value}
		client.Produce(context.Background(), record, func(sent *kgo.Record, err error) {
			if settings["acks"] == "0" { // with acks=0, the library's offset is only a local count
				sent.Offset = -1
			}
			r.respond(line{"offset": sent.Offset}, err)
		})
		return
	case "assign":
		for _, key := range r.Keys {
			topic, number := partition(key)
			client.AddConsumePartitions(map[string]map[int32]kgo.Offset{topic: {number: kgo.NewOffset().AtStart()}})
		}
	case "poll":
		client.AllowRebalance()
		records, fetches := [][]any{}, client.PollRecords(ctx, 500)
		fetches.EachRecord(func(m *kgo.Record) { records = append(records, []any{name(m.Topic, m.Partition), m.Offset, m.Value}) })
		if response["records"] = records; fetches.Err() != ctx.Err() {
			err = fetches.Err()
		}
	case "end-offsets":
		list, ends := kadm.NewClient(client).ListCommittedOffsets, line{}
		if settings["isolation.level"] != "read_committed" {
			list = kadm.NewClient(client).ListEndOffsets
		}
		for _, key := range r.Keys {
			topic, number := partition(key)
			listed, failed := list(ctx, topic)
			end, found := listed.Lookup(topic, number)
			if ends[key] = end.Offset; !found || end.Err != nil {
				err = errors.Join(errors.New("no end offset"), failed, end.Err)
			}
		}
		response["offsets"] = ends
	case "close":
		if client != nil {
			err = client.Flush(ctx)
			client.CloseAllowingRebalance()
		}
	default:
		err = serveGroup(ctx, r, response)
	}
	r.respond(response, err)
}
