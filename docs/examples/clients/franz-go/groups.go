package main

import (
	"context"
	"errors"

	"github.com/twmb/franz-go/pkg/kgo"
)

var session *kgo.GroupTransactSession

func rebalanceCallback(kind string) func(context.Context, *kgo.Client, map[string][]int32) {
	return func(_ context.Context, _ *kgo.Client, partitions map[string][]int32) {
		keys := []string{}
		for topic, numbers := range partitions {
			for _, number := range numbers {
				keys = append(keys, name(topic, number))
			}
		}
		emit(line{kind: keys})
	}
}

func serveGroup(ctx context.Context, r request, response line) (err error) {
	switch r.Do {
	case "subscribe":
		options = append(options, kgo.ConsumeTopics(r.Topics...), kgo.DisableAutoCommit(), kgo.BlockRebalanceOnPoll(),
			kgo.OnPartitionsAssigned(rebalanceCallback("assigned")), kgo.OnPartitionsRevoked(rebalanceCallback("revoked")), kgo.OnPartitionsLost(rebalanceCallback("lost")))
		if settings["transactional.id"] == "" {
			client, err = kgo.NewClient(options...)
		} else if session, err = kgo.NewGroupTransactSession(options...); err == nil {
			client = session.Client()
			_, _, err = client.ProducerID(context.Background())
		}
	case "commit":
		var last []*kgo.Record
		for key, next := range r.Offsets {
			topic, number := partition(key)
			last = append(last, &kgo.Record{Topic: topic, Partition: number, Offset: next - 1, LeaderEpoch: -1})
		}
		err = client.CommitRecords(ctx, last...)
	case "init-transactions", "send-offsets", "seek": // a session commits the polled offsets, and rewinds on abort
	case "begin":
		err = session.Begin()
	case "commit-transaction", "abort-transaction":
		commit := r.Do == "commit-transaction"
		client.AllowRebalance()
		committed, failed := session.End(ctx, kgo.TransactionEndTry(commit))
		if err = failed; err == nil && commit && !committed {
			response["definite"], err = true, errors.New("aborted by the library")
		}
	default:
		err = errors.New("unknown request " + r.Do)
	}
	return err
}
