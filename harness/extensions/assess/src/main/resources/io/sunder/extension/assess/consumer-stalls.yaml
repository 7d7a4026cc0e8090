name: consumer-stalls
about: A consumer stalls inside a poll. If its offsets are committed meanwhile, a crash would skip those records.
topics: [{name: orders, partitions: 2}]
# The consumers have a backlog, and a commit is due in every poll. With the user's values, that would be left to chance.
workload: {name: group, consumers: 2, poll-pause: 300ms, consumer: {auto.commit.interval.ms: 0, max.poll.records: 1}}
require: [durability]
time-limit: 20s
