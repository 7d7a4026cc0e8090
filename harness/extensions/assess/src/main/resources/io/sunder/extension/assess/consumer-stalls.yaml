name: consumer-stalls
about: A consumer stalls inside a poll. If its offsets are committed meanwhile, a crash would skip those records.
topics: [{name: orders, partitions: 2}]
# The pause is longer than the default of auto.commit.interval.ms.
workload: {name: group, consumers: 2, poll-pause: 6s}
require: [durability]
time-limit: 60s
