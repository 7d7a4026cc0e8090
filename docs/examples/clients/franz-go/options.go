package main

import (
	"maps"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

var settings = map[string]string{}

var options = []kgo.Opt{kgo.RecordPartitioner(kgo.ManualPartitioner()), kgo.MetadataMinAge(100 * time.Millisecond),
	kgo.WithLogger(kgo.BasicLogger(os.Stderr, kgo.LogLevelWarn, nil))}

// configure translates Kafka properties to options, and returns the names of properties without an equivalent.
func configure(config map[string]string) (ignored []string) {
	maps.Copy(settings, config)
	for key, value := range config {
		number, _ := strconv.Atoi(value)
		ms := time.Duration(number) * time.Millisecond
		known := map[string][]kgo.Opt{
			"bootstrap.servers":                {kgo.SeedBrokers(strings.Split(value, ",")...)},
			"client.id":                        {kgo.ClientID(value)},
			"client.rack":                      {kgo.Rack(value)},
			"request.timeout.ms":               {kgo.ProduceRequestTimeout(ms / 2), kgo.RequestTimeoutOverhead(max(ms/2, time.Second))},
			"metadata.max.age.ms":              {kgo.MetadataMaxAge(ms)},
			"delivery.timeout.ms":              {kgo.RecordDeliveryTimeout(ms)},
			"linger.ms":                        {kgo.ProducerLinger(ms)},
			"retries":                          {kgo.RecordRetries(number)},
			"acks=-1":                          {},
			"acks=1":                           {kgo.RequiredAcks(kgo.LeaderAck())},
			"acks=0":                           {kgo.RequiredAcks(kgo.NoAck())},
			"enable.idempotence=true":          {},
			"enable.idempotence=false":         {kgo.DisableIdempotentWrite()},
			"fetch.max.wait.ms":                {kgo.FetchMaxWait(ms)},
			"isolation.level=read_uncommitted": {},
			"isolation.level=read_committed":   {kgo.FetchIsolationLevel(kgo.ReadCommitted())},
			"auto.offset.reset=none":           {kgo.ConsumeResetOffset(kgo.NoResetOffset())},
			"auto.offset.reset=earliest":       {kgo.ConsumeResetOffset(kgo.NewOffset().AtStart())},
			"group.id":                         {kgo.ConsumerGroup(value)},
			"session.timeout.ms":               {kgo.SessionTimeout(ms)},
			"heartbeat.interval.ms":            {kgo.HeartbeatInterval(ms)},
			"transactional.id":                 {kgo.TransactionalID(value)},
			"transaction.timeout.ms":           {kgo.TransactionTimeout(ms)},
		}
		if known[key] == nil && known[key+"="+value] == nil {
			ignored = append(ignored, key)
		}
		options = append(append(options, known[key]...), known[key+"="+value]...)
	}
	return ignored
}
