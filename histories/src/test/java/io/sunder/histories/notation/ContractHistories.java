package io.sunder.histories.notation;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The smallest history of each anomaly, to be checked under each contract: the rows and columns of the table in
 * docs/contributing/contract/anomalies.md. A column consists of a header and the events that replace the line
 * {@code CHANGE}.
 */
public final class ContractHistories {
    private static final String LED = "observer: a 2 epoch=4 isr=2,3\nobserver: b 2 epoch=4 isr=2,3\n";
    private static final String CLEAN = "observer: a 3 epoch=5 isr=2,3\nobserver: b 3 epoch=5 isr=2,3\n";
    private static final String UNCLEAN = "observer: a 1 epoch=5 isr=1\nobserver: b 1 epoch=5 isr=1\n";
    private static final String WIPE = """
            observer: a 2 epoch=4 isr=2
            observer: b 2 epoch=4 isr=2
            nemesis: wipe f1 begin 2
            nemesis: wipe f1 witness gone
            nemesis: wipe f1 end 2
            """;

    /** A commit that is requested after all earlier events. Their number depends on the column. */
    private static final String COMMIT_NOW = "commit[NEXT]";

    private record Column(String header, String change) {}

    private static final Map<String, String> FOLLOWER_LIMITS = new TreeMap<>(Map.of(
            "`follower-lag`", "max-follower-lag-ms={'5':1000} ",
            "`out-of-isr`", "max-out-of-isr-ms={'5':1000} ",
            "`slow-catch-up`", "max-catch-up-ms={'5':1000} "));

    private static final Map<String, Column> COLUMNS = columnsInOrder();
    private static final Map<String, String> ROWS = rowsInOrder();

    private ContractHistories() {}

    private static Map<String, Column> columnsInOrder() {
        Map<String, Column> columns = new LinkedHashMap<>();
        columns.put("strictest", new Column("", ""));
        columns.put("strictest, leader changed", new Column("", CLEAN));
        columns.put("acks=1", new Column("acks=1", ""));
        columns.put("acks=1, leader changed", new Column("acks=1", CLEAN));
        columns.put("acks=0", new Column("acks=0", ""));
        columns.put("no idempotence", new Column("idempotence=false", ""));
        columns.put("read_uncommitted", new Column("isolation=read_uncommitted", ""));
        columns.put("unclean, none seen", new Column("unclean-leader-election=true", CLEAN));
        columns.put("unclean, seen", new Column("unclean-leader-election=true min-insync-replicas=1", UNCLEAN));
        columns.put("compact", new Column("cleanup-policy=compact", ""));
        columns.put("retention", new Column("retention=limited", ""));
        columns.put("subscribe", new Column("assignment=subscribe", ""));
        columns.put("follower reads", new Column("follower-reads=true", ""));
        columns.put("last disk wiped", new Column("min-insync-replicas=1", WIPE));
        return columns;
    }

    private static Map<String, String> rowsInOrder() {
        Map<String, String> rows = new LinkedHashMap<>();
        records(rows);
        readers(rows);
        producers(rows);
        groups(rows);
        cycles(rows);
        rows.put("`node-exit`", """
                1: send a 10 @ 0
                2: read a 0=10
                CHANGE
                node: 3 started
                node: 3 exited self
                """);
        rows.put("`fatal-error`", """
                1: send a 10 @ 0
                2: read a 0=10
                CHANGE
                client-error: {"client":"c","usage":[],"call":"poll","exception":["NullPointerException"],"text":""}
                """);
        quorum(rows);
        application(rows);
        replicas(rows);
        progress(rows);
        return rows;
    }

    private static void application(Map<String, String> rows) {
        String history = """
                1: send a 10 of k @ 0
                1: send a 11 of k @ 1
                CHANGE
                2: end a=2
                2: assign-beginning a
                2: read a 0=10 1=11
                application: {"kind":"catch-up","offsets":{"a":2}}
                application: {"kind":"results","of":"actual","last":true,"results":[RESULTS]}
                """;
        Map.of("lost", "10", "duplicate", "10,11,11", "unexpected", "10,11,12", "reordered", "11,10")
                .forEach((kind, ids) -> rows.put(
                        "`" + kind + "-result`",
                        history.replace("RESULTS", ids.replaceAll("\\d+", "{\"id\":\"$0\"}"))));
        rows.put("`conflicting-result`", history.replace("RESULTS", """
                {"id":"10"},{"id":"11","content":"5"},{"id":"11","content":"6"}"""));
        rows.put("`application-stall`", history.replace("RESULTS", "").replace("\"offsets\":{\"a\":2}", """
                "offsets":{},"problem":"it did not advance","stall":"no-advance\""""));
    }

    private static void quorum(Map<String, String> rows) {
        String read = "1: send a 10 @ 0\n2: read a 0=10\nCHANGE\n";
        rows.put("`lost-metadata`", read + """
                quorum: {"kind":"write","type":"invoke","controller":101,"create":[0],"delete":[]}
                quorum: {"kind":"write","type":"ok","controller":101,"create":[0],"delete":[]}
                quorum: {"kind":"write","type":"invoke","controller":101,"create":[1],"delete":[]}
                quorum: {"kind":"read","broker":3,"keys":[1]}
                """);
        rows.put("`stale-voters`", read + """
                quorum: {"kind":"voters","offset":9,"voters":[101,102,103]}
                quorum: {"kind":"leader","controller":101,"epoch":2,"voters":[101,102]}
                """);
        rows.put("`removed-leader`", read + """
                quorum: {"kind":"voters","offset":9,"voters":[102,103]}
                quorum: {"kind":"write","type":"invoke","controller":101,"create":[1],"delete":[]}
                quorum: {"kind":"write","type":"ok","controller":101,"create":[1],"delete":[]}
                """);
        rows.put("`stalled-metadata`", read + """
                node: 3 started
                recovery: {"limit-ms":60000,"retry-timeout-ms":30000,"controller":"serving","nodes":[],"partitions":[]}
                quorum: {"kind":"recovery","waited-ms":60000,"current":[1,2],"behind":[3]}
                """);
        String difference = """
                recovery: {"limit-ms":60000,"retry-timeout-ms":30000,"controller":"serving","nodes":[],"partitions":[]}
                quorum: {"kind":"comparison","agreeing":[],"differences":[{"broker":3,"of":"ASPECT","idle-ms":60000}]}
                """;
        rows.put("`metadata-divergence`", read + difference.replace("ASPECT", "metadata"));
        rows.put("`misplaced-replica`", read + difference.replace("ASPECT", "log-dirs"));
        rows.put("`stalled-move`", read + difference.replace("ASPECT", "move"));
        rows.put("`offline-log-dir`", read + "node: 3 log-dir-offline\n");
    }

    private static void progress(Map<String, String> rows) {
        StringBuilder stalled = new StringBuilder("1: send a 0 @ 0\n2: read a 0=0\nCHANGE\n");
        for (int i = 1; i <= 8; i++) {
            stalled.append("@#s\n1: send a # @ #\n2: read a #=#\n3: send b #\n3: fail\n"
                    .replace("@#", "@" + 30 * i)
                    .replace("#", Integer.toString(i)));
        }
        rows.put("`no-progress`", stalled.toString());
        rows.put("`hanging-transaction`", """
                1: send a 9 @ 0
                2: read a 0=9
                3: whole a 10 @ 1
                CHANGE
                1: send a 11 @ 2
                @300s
                5: end a=1
                """);
        rows.put("`slow-sends`", """
                1: send a 9 @ 0
                CHANGE
                1: send a 10
                @9s
                1: ok 1
                2: read a 0=9 1=10
                """);
        String cutOff = """
                1: send a 9 @ 0
                CHANGE
                controller: c 4 epoch=0 isr=4,5
                observer: c 4 leo=1 hw=0 epoch=0
                nemesis: cut f9 begin 5>4
                nemesis: cut f9 witness cut
                controller: c 4 epoch=0 isr=4
                nemesis: cut f9 end 5>4
                @9s
                observer: c 5 leo=0 hw=0 epoch=0
                observer: c 5 leo=1 hw=0 epoch=0
                controller: c 4 epoch=0 isr=4,5
                2: read a 0=9
                """;
        FOLLOWER_LIMITS.keySet().forEach(row -> rows.put(row, cutOff));
        rows.put("`unavailable`", """
                1: send a 9 @ 0
                CHANGE
                1: send a 10
                @90s
                1: ok 1
                2: read a 0=9 1=10
                """);
    }

    private static void records(Map<String, String> rows) {
        rows.put("`lost-write`", """
                1: send a 10 @ 0
                CHANGE
                3: send a 11 @ 0
                9: assign-beginning a
                9: read a 0=11
                """);
        rows.put("`lost-write` at the end of the log", """
                1: send a 10 @ 0
                CHANGE
                9: end a=0
                9: assign-beginning a
                """);
        rows.put("`lost-write`, leaving a gap", """
                1: send a 10 @ 0
                CHANGE
                1: send a 11 @ 1
                9: assign-beginning a
                9: read a 1=11
                """);
        rows.put("`vanished-read`", """
                1: send a 10 @ 0
                2: read a 0=10
                CHANGE
                3: send a 11 @ 0
                9: end a=1
                9: assign-beginning a
                9: read a 0=11
                """);
        rows.put("`vanished-read`, leaving a gap", """
                1: send a 10 @ 0
                1: send a 11 @ 1
                2: read a 0=10 1=11
                CHANGE
                9: assign-beginning a
                9: read a 1=11
                """);
        rows.put("`inconsistent-offsets`", """
                3: send a 11
                3: info
                1: send a 10 @ 0
                2: read a 0=10
                CHANGE
                4: read a 0=11
                """);
        rows.put("`duplicate`", """
                1: send a 10 @ 0
                CHANGE
                2: read a 0=10 1=10
                """);
        rows.put("`phantom`", """
                1: send a 9 @ 0
                CHANGE
                2: read a 0=9 1=10
                """);
        rows.put("`G1a` of a single send", """
                1: send a 9 @ 0
                1: send a 10
                CHANGE
                1: fail
                2: read a 0=9 1=10
                """);
        rows.put("`G1a` of a transaction", """
                1: send a 9 @ 0
                1: begin a 10
                CHANGE
                1: abort
                2: read a 0=9 1=10
                """);
        rows.put("`precommitted-read`", """
                1: begin a 10 | poll
                CHANGE
                1: commit a 10 @ 0 | poll a 0=10
                2: read a 0=10
                """);
        rows.put("`torn-txn`", """
                1: whole b 10 @ 0 | a 11 @ 0
                CHANGE
                1: send a 12 @ 2
                9: assign-beginning a b
                9: read b 0=10, a 2=12
                """);
        rows.put("`torn-txn` of unknown outcome", """
                1: begin b 10 | a 11
                1: doubt
                3: read b 0=10
                2: send a 12 @ 2
                CHANGE
                9: end a=3 b=2
                9: assign-beginning a b
                9: read b 0=10, a 2=12
                """);
    }

    private static void readers(Map<String, String> rows) {
        rows.put("`poll-skip`", """
                1: send a 10 @ 0
                1: send a 11 @ 1
                1: send a 12 @ 2
                2: read a 0=10
                CHANGE
                2: read a 2=12
                4: read a 0=10 1=11 2=12
                """);
        rows.put("`int-poll-skip`", """
                1: send a 10 @ 0
                1: send a 11 @ 1
                1: send a 12 @ 2
                CHANGE
                2: read a 0=10 2=12
                4: read a 0=10 1=11 2=12
                """);
        rows.put("`nonmonotonic-poll`", """
                1: send a 10 @ 0
                1: send a 11 @ 1
                2: read a 0=10 1=11
                CHANGE
                2: read a 0=10 1=11
                """);
        rows.put("`nonmonotonic-poll` after a rebalance", """
                1: send a 10 @ 0
                1: send a 11 @ 1
                2: subscribe t
                2: read a 0=10 1=11
                CHANGE
                2: rebalanced a=0
                2: read a 0=10 1=11
                """);
        rows.put("`int-nonmonotonic-poll`", """
                1: send a 10 @ 0
                1: send a 11 @ 1
                CHANGE
                2: read a 1=11 0=10
                """);
        rows.put("`end-offset-regression`", """
                1: send a 10 @ 0
                1: send a 11 @ 1
                2: read a 0=10 1=11
                3: end a=2
                CHANGE
                3: end a=1
                """);
        rows.put("`stale-end-offset`", """
                1: send a 10 @ 0
                CHANGE
                3: end a=0
                2: read a 0=10
                """);
        rows.put("`stale-end-offset` below an open transaction", """
                1: begin a 10
                2: send a 20 @ 1
                CHANGE
                3: end a=0
                1: commit a 10 @ 0
                4: read a 0=10 1=20
                """);
        rows.put("`unstable-end-offset`", """
                1: begin a 10
                CHANGE
                3: end a=1
                1: commit[NEXT] a 10 @ 0
                4: read a 0=10
                """);
        rows.put("`unseen`", """
                1: send a 10 @ 0
                CHANGE
                2: read b
                """);
    }

    private static void producers(Map<String, String> rows) {
        rows.put("`nonmonotonic-send`", """
                1: send a 10 @ 1
                CHANGE
                1: send a 11 @ 0
                2: read a 0=11 1=10
                """);
        rows.put("`int-nonmonotonic-send`", """
                1: begin a 10 | a 11
                CHANGE
                1: commit a 10 @ 1 | a 11 @ 0
                2: read a 0=11 1=10
                """);
        rows.put("`int-send-skip`", """
                1: begin a 10 | a 11
                2: send a 20 @ 1
                CHANGE
                1: commit a 10 @ 0 | a 11 @ 2
                3: read a 0=10 1=20 2=11
                """);
        rows.put("`incomplete-flush`", """
                1: send a 10 by 7
                CHANGE
                3: flush 7
                3: flushed
                1: ok 0
                2: read a 0=10
                """);
        rows.put("`realtime-reorder`", """
                1: send a 10 @ 1
                CHANGE
                3: send a 11 @ 0
                2: read a 0=11 1=10
                """);
    }

    private static void groups(Map<String, String> rows) {
        rows.put("`revoked-read`", """
                1: send a 10 @ 0
                2: subscribe t
                2: rebalanced a=0
                CHANGE
                2: rebalanced -a
                2: read a 0=10
                """);
        rows.put("`lost-commit`", """
                1: send a 10 @ 0
                1: send a 11 @ 1
                2: subscribe t
                2: read a 0=10 1=11
                2: commits a=2
                CHANGE
                3: subscribe t
                3: read a 0=10 1=11
                """);
        rows.put("`group-skip`", """
                1: send a 10 @ 0
                1: send a 11 @ 1
                1: send a 12 @ 2
                2: subscribe t
                2: read a 0=10
                CHANGE
                2: read a 2=12
                4: assign-beginning a
                4: read a 0=10 1=11 2=12
                """);
        rows.put("`commit-ahead`", """
                1: send a 10 @ 0
                1: send a 11 @ 1
                2: subscribe t
                2: read a 0=10
                CHANGE
                2: commits a=2
                4: assign-beginning a
                4: read a 0=10 1=11
                """);
        rows.put("`twice-processed`", """
                1: send a 10 @ 0
                2: whole poll a 0=10 | b 20 @ 0 consumed a=0..1
                CHANGE
                3: whole poll a 0=10 | b 21 @ 1 consumed a=0..1
                4: assign-beginning b
                4: read b 0=20 1=21
                """);
        rows.put("`lost-processing`", """
                1: send a 10 @ 0
                1: send a 11 @ 1
                1: send a 12 @ 2
                2: whole poll a 0=10 | b 20 @ 0 consumed a=0..1
                CHANGE
                3: whole poll a 2=12 | b 21 @ 1 consumed a=2..3
                4: assign-beginning a b
                4: read a 0=10 1=11 2=12, b 0=20 1=21
                """);
    }

    private static void cycles(Map<String, String> rows) {

        rows.put("`G1c`", """
                1: begin a 10 | poll
                2: begin b 20 | poll
                CHANGE
                1: commit a 10 @ 0 | poll b 0=20
                2: commit b 20 @ 0 | poll a 0=10
                3: read a 0=10, b 0=20
                """);
        rows.put("`G1c-process`", orderedReads("2"));
        rows.put("`G1c-realtime`", orderedReads("4"));
    }

    private static void replicas(Map<String, String> rows) {
        rows.put("`replica-divergence`", """
                1: send a 10 @ 0
                2: read a 0=10
                CHANGE
                5: replica 1 a start=0 hw=1 0=10
                5: replica 2 a start=0 hw=1 0=99
                """);
        rows.put("`high-watermark-regression`", """
                1: send a 10 @ 0
                2: read a 0=10
                5: replica 2 a start=0 hw=1 0=10
                CHANGE
                5: replica 2 a start=0 hw=0 0=10
                """);
        rows.put("`committed-truncation`", """
                1: send a 10 @ 0
                2: read a 0=10
                5: replica 2 a start=0 hw=1 0=10
                CHANGE
                5: replica 2 a start=0 hw=1 0=99
                """);
        rows.put("`incomplete-isr-member`", """
                1: send a 10 @ 0
                2: read a 0=10
                CHANGE
                5: replica 3 a start=0 hw=0 end=0
                """);
        rows.put("`ack-below-min-isr`", """
                CHANGE
                observer: a 3 epoch=6 isr=3
                1: send a 10 @ 0
                2: read a 0=10
                observer: a 3 epoch=6 isr=3
                """);
        rows.put("`commit-below-min-isr`", """
                CHANGE
                observer: a 3 epoch=6 isr=3
                1: send a 10
                1: info
                2: read a 0=10
                observer: a 3 epoch=6 isr=3
                """);
        rows.put("`epoch-regression`", """
                1: send a 10 @ 0
                1: send a 11 @ 1
                2: read a 0=10 1=11
                CHANGE
                5: replica 2 a start=0 hw=2 epochs=5@0+4@1 0=10 1=11
                """);
        rows.put("`epoch-fork`", """
                1: send a 10 @ 0
                1: send a 11 @ 1
                2: read a 0=10 1=11
                CHANGE
                5: replica 1 a start=0 hw=2 epochs=3@0+4@1 0=10 1=11
                5: replica 2 a start=0 hw=2 epochs=3@0+4@2 0=10 1=11
                """);
    }

    private static String orderedReads(String second) {
        return """
                1: begin a 10 | poll
                2: whole poll a 0=10
                CHANGE
                %s: whole b 20 @ 0
                1: commit a 10 @ 0 | poll b 0=20
                3: read a 0=10, b 0=20
                """.formatted(second);
    }

    public static Set<String> rows() {
        return ROWS.keySet();
    }

    public static Set<String> columns() {
        return COLUMNS.keySet();
    }

    /** Returns the history of a row under the contract of a column. */
    public static String of(String row, String column) {
        Column under = COLUMNS.get(column);
        String limit = row.equals("`unavailable`") ? "max-unavailable-ms=60000 " : "";
        limit += row.equals("`slow-sends`") ? "max-send-ms={'p99':1000} " : "";
        limit += FOLLOWER_LIMITS.getOrDefault(row, "");
        String application = row.endsWith("-result`") || row.startsWith("`application")
                ? "app.reads=a app.writes=b app.order=per-key "
                : "";
        application += row.startsWith("`conflicting") ? "app.guarantee=at-least-once " : "";
        String text = ("header " + limit + application + under.header()).strip() + "\n" + LED
                + ROWS.get(row).replace("CHANGE\n", under.change());
        int commit = text.indexOf(COMMIT_NOW);
        if (commit < 0) {
            return text;
        }
        int events = HistoryText.lines(text.substring(0, text.lastIndexOf('\n', commit)))
                        .size()
                - 1;
        return text.replace(COMMIT_NOW, "commit[" + events + "]");
    }
}
