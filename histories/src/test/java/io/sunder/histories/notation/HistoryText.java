package io.sunder.histories.notation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Converts a compact notation into a history file. A line is one event, or two if the operation completes immediately:
 *
 * <pre>
 * header acks=1 assume.acks=all min=10     first line only: contract, assumed settings, expectations
 * header sends=false                       no sends were recorded
 * header require=contract                  the requirements
 * 1: send a 10                             process 1 invokes a send of value 10 to partition a
 * 1: ok 5 | 1: ok ? | 1: fail | 1: info    it completes: offset 5, unknown offset, failed, unknown effect
 * 1: fail TimeoutException                 a send fails with an error; likewise for info
 * 1: send a 10 @ 5                         both: invocation and ok
 * 1: send a 10 of u1 by 3 @ 5              the record's own key is u1, producer 3 sends it; either may be left out
 * 1: send a 10 deletes u1 @ 5              the record is a tombstone for the key u1
 * 6: flush 3                               invokes a flush of producer 3; then 6: flushed
 * 1: txn a 10                              the same as a transaction
 * 1: begin a 10 | b 11 | poll              invokes a transaction of several micro-operations
 * 1: commit a 10 @ 5 | b 11 @ ? | poll a 3=7 4=8, b 0=1     it committed; also as commit[42] with commit-invoked
 * 1: abort | 1: doubt | 1: doubt a 10 @ 5 | b 11            it aborted; its outcome is unknown, with the offsets
 * 1: whole a 10 @ 5 | poll                 both: begin and commit
 * 2: poll                                  then 2: ok a 0=10 1=11, b 3=7 | 2: ok | 2: fail | 2: info
 * 2: read a 0=10 1=11, b 3=7               both: poll and ok; ?=10 without an offset
 * 2: passes a 7                            a poll returns no record, and advances the position to 7
 * 2: truncated a 7 5                       a poll fails: the log diverges at offset 5, below the position 7
 * 2: throws TimeoutException               a poll fails with an error
 * 2: assign a b | 2: assign-beginning a b  assignment, invoked and ok
 * 2: subscribe t                           subscription, invoked and ok
 * 2: auto-subscribe t                      the same for a member whose client library commits by itself
 * 2: committed a=5                         the coordinator returns a committed offset, or null; invoked and ok
 * 2: commits a=5 b=7                       an offset commit; invoked and ok
 * 2: commits a=5 ? | 2: commits a=5 !      the same of unknown outcome | refused
 * 2: rebalanced a=5 b=? -c                 the group assigns and revokes partitions; may occur within a poll
 * 2: whole poll a 5=10 consumed a=5..6     what a transaction consumed; also after commit, abort and doubt
 * 2: acknowledges a 5 7                    a member of a share group acknowledges records; invoked and ok
 * 3: end a                                 end offsets request; then 3: ok a=5
 * 3: end a=5                               both
 * 2: read a 0=10 1=11 leader-epochs a=4@0+5@1   with the first offset of each leader epoch; also after "end"
 * 5: replica 2 a start=0 hw=2 end=3 epochs=4@0+5@1 0=10 1=11   a replica read, invoked and ok
 * 9: read-complete invoke a b              an event of the declaration of a complete read: invoke, ok, fail or info
 * 4: crash
 * jepsen: kill                             an event of Jepsen's nemesis
 * nemesis: kill f1 begin 1                 kind, id, phase, target (or, of a witness, what was seen)
 * nemesis: kill f1 begin 1 effects crash=1,pause=2           the same, with explicit effects
 * nemesis: kill f1 end 1 ! no shell        the same with an error
 * nemesis: harness h note 12.4s to 15s     the harness was paused
 * nemesis: kill f1 begin 1 ?               an optional fault
 * nemesis: recovery recovery note x; y     a note with problems
 * nemesis: progress p note consumer 2 (a)  a client that has not advanced in partition a
 * observer: a 2 epoch=5 isr=2,3            leader, epoch and ISR of partition a
 * controller: a 2 epoch=5 isr=2,3          the same from the controller; the brokers may not know it yet
 * observer: a 2 follower                   a role change that the broker reports
 * observer: a 2 leo=7 hw=5 epoch=1         the polled state of a replica; with "leader" at the end, a role change
 * observer: a 2 resigned-in=5              the broker has unloaded its coordinator
 * contract: a flush-messages=1             the contract of a topic changes; also with not-before=N, or to initial
 * contract: a applied 1 2                  these brokers have applied the last change
 * node: 2 started | node: 2 exited self    the start of a node with an optional incarnation, or its exit with the cause
 * node: 101 started 1 controller           the start of a controller
 * node: 2 exited harness 1 143 starting    the same with the incarnation and the status, optionally during start-up
 * recovery: {"limit-ms":60000,...}         the state of the cluster after the wait for recovery, as JSON
 * header app.reads=a app.order=per-key     the header field of an application
 * application: {"kind":"catch-up",...}     an event about the application, as JSON
 * local-start-offsets: {"a":5}             the offsets below which a tiered partition is only remote
 * @12.4s                                   the clock; otherwise every event takes a millisecond
 * # anything                               a comment
 * </pre>
 */
public final class HistoryText {
    private final List<String> lines = new ArrayList<>();
    private final Map<String, String> open = new HashMap<>();
    private long index;
    private long time;

    private HistoryText() {}

    /** Returns the JSON lines of a history. */
    public static List<String> lines(String text) {
        HistoryText history = new HistoryText();
        text.lines().map(String::strip).filter(line -> !line.isEmpty()).forEach(history::line);
        return history.lines;
    }

    /** Writes a history to a new file in a directory. */
    public static Path write(Path folder, String text) {
        try {
            Path file = Files.createTempFile(folder, "history", ".jsonl");
            Files.write(file, lines(text));
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void line(String line) {
        if (line.startsWith("#")) {
            return;
        }
        if (line.startsWith("@")) {
            time = nanos(line.substring(1));
        } else if (line.startsWith("header")) {
            header(line.substring("header".length()).strip());
        } else if (line.contains(" leader-epochs ")) {
            String[] halves = line.split(" leader-epochs ", 2);
            line(halves[0]);
            addLeaderEpochs(halves[1]);
        } else {
            int colon = line.indexOf(": ");
            event(line.substring(0, colon), line.substring(colon + 2).strip());
        }
    }

    private void addLeaderEpochs(String epochs) {
        String event = lines.remove(lines.size() - 1);
        String pairs = epochs.replace("=", "\":[[").replace("@", ",").replace("+", "],[");
        lines.add(event.substring(0, event.length() - 1) + ",\"leader-epochs\":{\"" + pairs + "]]}}");
    }

    private void header(String fields) {
        List<String> contract = new ArrayList<>();
        List<String> assume = new ArrayList<>();
        List<String> application = new ArrayList<>();
        String expect = "";
        String require = "";
        for (String field : fields.isEmpty() ? new String[0] : fields.split(" +", -1)) {
            String[] parts = field.split("=", 2);
            if (parts[0].equals("min")) {
                expect = ",\"expect\":{\"min-acknowledged\":" + parts[1] + "}";
            } else if (parts[0].equals("max-unavailable-ms") || parts[0].equals("max-stall-ms")) {
                expect = ",\"expect\":{\"final-read\":false,\"" + parts[0] + "\":" + parts[1] + "}";
            } else if ((parts[0].startsWith("max-") && parts[1].startsWith("{"))
                    || List.of("load", "cleaned").contains(parts[0])) {
                String others = expect.isEmpty() ? ",\"expect\":{\"final-read\":false" : expect.replaceFirst("}$", "");
                expect = others + ",\"" + parts[0] + "\":" + parts[1].replace('\'', '"') + "}";
            } else if (parts[0].equals("sends")) {
                expect = ",\"expect\":{\"min-acknowledged\":1,\"final-read\":false,\"sends\":" + parts[1] + "}";
            } else if (parts[0].equals("app.reads") || parts[0].equals("app.writes")) {
                application.add("\"" + parts[0].substring("app.".length()) + "\":[\"" + parts[1] + "\"]");
            } else if (parts[0].startsWith("app.")) {
                application.add(jsonField(parts[0].substring("app.".length()), parts[1]));
            } else if (parts[0].equals("require")) {
                require = ",\"require\":[\"" + parts[1] + "\"]";
            } else if (parts[0].startsWith("assume.")) {
                assume.add(jsonField(parts[0].substring("assume.".length()), parts[1]));
            } else {
                contract.add(jsonField(parts[0], parts[1]));
            }
        }
        lines.add("{\"format\":\"sunder-history/1\",\"run\":\"drawn\",\"seed\":1,\"target\":\"none\",\"contract\":{"
                + String.join(",", contract) + "}"
                + require + (assume.isEmpty() ? "" : ",\"assume\":{" + String.join(",", assume) + "}")
                + (application.isEmpty() ? "" : ",\"application\":{" + String.join(",", application) + "}") + expect
                + "}");
    }

    private static String jsonField(String name, String value) {
        boolean bare = value.equals("true")
                || value.equals("false")
                || (name.endsWith("replicas") || name.endsWith("factor"))
                || name.endsWith("-limit")
                || name.endsWith("-messages")
                || name.endsWith("-bytes")
                || name.endsWith("-ms");
        return "\"" + name + "\":" + (bare ? value : "\"" + value + "\"");
    }

    private void event(String who, String what) {
        String verb = what.split(" ", -1)[0];
        String rest = what.substring(verb.length()).strip();
        if (who.equals("nemesis")) {
            nemesis(verb, rest);
        } else if (who.equals("jepsen")) {
            row("\"nemesis\"", "info", verb, "\"all\"", "");
        } else if (verb.equals("read-complete")) {
            String[] words = rest.split(" ", 2);
            row(who, words[0], verb, "[\"" + words[1].replace(" ", "\",\"") + "\"]", "");
        } else if (who.equals("node")) {
            String[] parts = rest.split(" ", -1);
            String logDir = parts[0].equals("log-dir-offline") ? ",\"log-dir\":\"disk-a\"" : "";
            String detail = parts[0].equals("started") ? ",\"incarnation\":%s" : ",\"cause\":\"%s\"";
            String cause = parts.length > 1 ? detail.formatted(parts[1]) : "";
            cause += rest.endsWith(" controller") ? ",\"role\":\"controller\"" : "";
            if (parts.length > 3) {
                cause += ",\"incarnation\":%s,\"status\":%s,\"starting\":%b"
                        .formatted(parts[2], parts[3], parts.length > 4);
            }
            row(
                    "\"observer\"",
                    "info",
                    who,
                    "{\"node\":%s,\"state\":\"%s\"%s}".formatted(verb, parts[0], cause + logDir),
                    "");
        } else if (List.of("recovery", "quorum", "application", "client-error", "local-start-offsets")
                .contains(who)) {
            row("\"observer\"", "info", who, what, "");
        } else if (who.equals("contract")) {
            contract(verb, List.of(rest.split(" +", -1)));
        } else if (who.equals("observer")) {
            observer(verb, rest);
        } else if (who.equals("controller")) {
            partitionState(who, verb, rest);
        } else {
            operation(who, verb, rest);
        }
    }

    private void operation(String process, String verb, String all) {
        int consumes = all.indexOf("consumed ");
        String rest = consumes < 0 ? all : all.substring(0, consumes).strip();
        String consumed = consumes < 0 ? "" : consumed(all.substring(consumes + "consumed ".length()));
        if (verb.startsWith("commit[")) {
            String commit = verb.substring("commit[".length(), verb.length() - 1);
            row(process, "ok", "txn", microOps(rest, true), ",\"commit-invoked\":" + commit + consumed);
            return;
        }
        switch (verb) {
            case "send", "txn" -> send(process, verb, rest);
            case "begin" -> {
                open.put(process, "begin " + rest);
                row(process, "invoke", "txn", microOps(rest, false), "");
            }
            case "whole" -> {
                row(process, "invoke", "txn", microOps(rest, false), "");
                row(process, "ok", "txn", microOps(rest, true), consumed);
            }
            case "commit" -> row(process, "ok", "txn", microOps(rest, true), consumed);
            case "abort", "doubt" ->
                row(
                        process,
                        verb.equals("abort") ? "fail" : "info",
                        "txn",
                        microOps(rest.isEmpty() ? begun(process) : rest, !rest.isEmpty()),
                        consumed);
            case "poll" -> row(process, "invoke", "poll", "[[\"poll\"]]", "");
            case "read" -> {
                row(process, "invoke", "poll", "[[\"poll\"]]", "");
                row(process, "ok", "poll", polled(rest), "");
            }
            case "assign" -> assign(process, "assign", rest, "");
            case "assign-beginning" -> assign(process, "assign", rest, ",\"seek-to-beginning?\":true");
            case "subscribe" -> assign(process, "subscribe", rest, "");
            case "auto-subscribe" -> assign(process, "subscribe", rest, ",\"auto-commit\":true");
            case "committed" -> {
                String partition = "{\"" + rest.substring(0, rest.indexOf('=')) + "\":";
                row(process, "invoke", "committed-offsets", partition + "null}", "");
                row(process, "ok", "committed-offsets", partition + rest.substring(rest.indexOf('=') + 1) + "}", "");
            }
            case "flush" -> row(process, "invoke", "flush", "null", ",\"producer\":" + rest);
            case "flushed" -> row(process, "ok", "flush", "null", "");
            case "commits" -> commits(process, rest);
            case "rebalanced" -> rebalanced(process, rest);
            case "acknowledges" -> {
                String[] words = rest.split(" +", 2);
                String value = "{\"" + words[0] + "\":[" + words[1].replace(' ', ',') + "]}";
                row(process, "invoke", "acknowledge", value, "");
                row(process, "ok", "acknowledge", value, "");
            }
            case "end" -> end(process, rest);
            case "replica" -> replica(process, rest);
            case "truncated", "throws" -> {
                row(process, "invoke", "poll", "[[\"poll\"]]", "");
                String field = verb.equals("throws")
                        ? ",\"error\":\"" + rest + "\""
                        : ",\"truncated\":{\"%s\":[%s,%s]}".formatted((Object[]) rest.split(" ", -1));
                row(process, "fail", "poll", "[[\"poll\"]]", field);
            }
            case "passes" -> {
                String positions = ",\"positions\":{\"%s\":%s}".formatted((Object[]) rest.split(" ", -1));
                row(process, "invoke", "poll", "[[\"poll\"]]", "");
                row(process, "ok", "poll", "[[\"poll\",{}]]", positions);
            }
            case "crash" -> row(process, "info", "crash", "null", "");
            case "ok", "fail", "info" -> complete(process, verb, rest);
            default -> throw new IllegalArgumentException("no such verb: " + verb);
        }
    }

    private void send(String process, String verb, String rest) {
        String[] halves = rest.split(" *@ *", 2);
        String[] record = halves[0].strip().split(" ", -1);
        open.put(process, verb + " " + record[0] + " " + record[1]);
        String extra = "";
        for (int i = 2; i < record.length; i += 2) {
            extra += record[i].equals("by")
                    ? ",\"producer\":" + record[i + 1]
                    : ",\"record-keys\":[\"" + record[i + 1] + "\"]";
            extra += record[i].equals("deletes") ? ",\"tombstones\":[true]" : "";
        }
        row(process, "invoke", verb, "[[\"send\",\"" + record[0] + "\"," + record[1] + "]]", extra);
        if (halves.length == 2) {
            complete(process, "ok", halves[1].strip());
        }
    }

    private String begun(String process) {
        return open.remove(process).substring("begin ".length());
    }

    /** Returns micro-operations in their invoked form, or in their completed form with offsets and polled records. */
    private static String microOps(String text, boolean completed) {
        List<String> operations = new ArrayList<>();
        for (String operation : text.split(" *\\| *", -1)) {
            String[] halves = operation.split(" *@ *", 2);
            String[] words = halves[0].split(" +", 2);
            if (words[0].equals("poll")) {
                operations.add(completed ? polledMicroOp(words.length == 1 ? "" : words[1]) : "[\"poll\"]");
            } else {
                String offset = halves.length == 1 || halves[1].equals("?") ? "null" : halves[1];
                String value = completed ? "[" + offset + "," + words[1] + "]" : words[1];
                operations.add("[\"send\",\"" + words[0] + "\"," + value + "]");
            }
        }
        return "[" + String.join(",", operations) + "]";
    }

    private void assign(String process, String f, String keys, String extra) {
        row(process, "invoke", f, keys(keys), extra);
        row(process, "ok", f, keys(keys), extra);
    }

    private static String consumed(String ranges) {
        StringBuilder fields = new StringBuilder(",\"consumed\":{\"group\":\"g\"");
        for (String range : ranges.split(" +", -1)) {
            fields.append(",\"")
                    .append(range.replace("=", "\":[").replace("..", ","))
                    .append(']');
        }
        return fields + "}";
    }

    private void commits(String process, String rest) {
        String offsets = endOffsets(rest.replaceAll(" [?!]$", ""));
        String outcome = rest.endsWith("?") ? "info" : rest.endsWith("!") ? "fail" : "ok";
        row(process, "invoke", "commit", offsets, "");
        row(process, outcome, "commit", offsets, "");
    }

    private void rebalanced(String process, String rest) {
        List<String> assigned = new ArrayList<>();
        List<String> revoked = new ArrayList<>();
        for (String key : rest.split(" +", -1)) {
            if (key.startsWith("-")) {
                revoked.add("\"" + key.substring(1) + "\"");
            } else {
                assigned.add("\"" + key.replace("=?", "=null").replace("=", "\":"));
            }
        }
        String value = "{\"assigned\":{" + String.join(",", assigned) + "},\"revoked\":[" + String.join(",", revoked)
                + "],\"lost\":[]}";
        row(process, "info", "rebalance", value, "");
    }

    private void end(String process, String rest) {
        row(process, "invoke", "end-offsets", keys(rest.replaceAll("=\\d+", "")), "");
        if (rest.contains("=")) {
            row(process, "ok", "end-offsets", endOffsets(rest), "");
        } else {
            open.put(process, "end");
        }
    }

    private void replica(String process, String rest) {
        String[] words = rest.split(" +", -1);
        List<String> fields = new ArrayList<>();
        List<String> records = new ArrayList<>();
        for (int i = 2; i < words.length; i++) {
            String[] halves = words[i].split("=", 2);
            if (halves[0].equals("epochs")) {
                fields.add("\"epochs\":[[" + halves[1].replace("@", ",").replace("+", "],[") + "]]");
            } else if (Character.isDigit(halves[0].charAt(0))) {
                records.add("[" + halves[0] + "," + halves[1] + "]");
            } else {
                fields.add("\"" + halves[0] + "\":" + halves[1]);
            }
        }
        String log = String.join(",", fields) + ",\"records\":[" + String.join(",", records) + "]";
        row(process, "invoke", "replica-read", "{\"replica\":" + words[0] + ",\"keys\":" + keys(words[1]) + "}", "");
        row(process, "ok", "replica-read", "{\"replica\":" + words[0] + ",\"" + words[1] + "\":{" + log + "}}", "");
    }

    private void complete(String process, String type, String rest) {
        String[] operation = open.getOrDefault(process, "poll").split(" ", -1);
        open.remove(process);
        switch (operation[0]) {
            case "send", "txn" -> {
                String offset = rest.equals("?") ? "null" : rest;
                String value = type.equals("ok") ? "[" + offset + "," + operation[2] + "]" : operation[2];
                String error = type.equals("ok") || rest.isEmpty() ? "" : ",\"error\":\"" + rest + "\"";
                row(process, type, operation[0], "[[\"send\",\"" + operation[1] + "\"," + value + "]]", error);
            }
            case "end" -> row(process, type, "end-offsets", type.equals("ok") ? endOffsets(rest) : "null", "");
            default -> row(process, type, "poll", type.equals("ok") ? polled(rest) : "[[\"poll\"]]", "");
        }
    }

    private static String polled(String records) {
        return "[" + polledMicroOp(records) + "]";
    }

    private static String polledMicroOp(String records) {
        List<String> groups = new ArrayList<>();
        for (String group : records.isEmpty() ? new String[0] : records.split(" *, *", -1)) {
            String[] parts = group.split(" ", -1);
            List<String> pairs = new ArrayList<>();
            for (int i = 1; i < parts.length; i++) {
                pairs.add("[" + parts[i].replaceFirst("=", ",").replace("?", "null") + "]");
            }
            groups.add("\"" + parts[0] + "\":[" + String.join(",", pairs) + "]");
        }
        return "[\"poll\",{" + String.join(",", groups) + "}]";
    }

    private static String keys(String keys) {
        return "[\"" + String.join("\",\"", keys.split(" +", -1)) + "\"]";
    }

    private static String endOffsets(String pairs) {
        List<String> fields = new ArrayList<>();
        for (String pair : pairs.split(" +", -1)) {
            fields.add("\"" + pair.replace("=", "\":"));
        }
        return "{" + String.join(",", fields) + "}";
    }

    private void nemesis(String kind, String rest) {
        String[] parts = rest.split(" ", 3);
        String last = parts.length < 3 ? "" : parts[2];
        String extra = switch (parts[1]) {
            case "witness" -> ",\"witness\":\"" + last + "\"";
            case "note" -> ",\"targets\":[]" + note(kind, last);
            default -> targets(last);
        };
        row(
                "\"nemesis\"",
                "info",
                kind,
                "{\"id\":\"" + parts[0] + "\",\"phase\":\"" + parts[1] + "\"" + extra + "}",
                "");
    }

    private static String note(String kind, String text) {
        return switch (kind) {
            case "harness" -> stoodStill(text);
            case "progress" -> pending(text);
            default -> problems(text);
        };
    }

    private static String pending(String client) {
        String[] parts = client.split(" \\(|\\)", -1);
        return ",\"pending\":[{\"name\":\"%s\",\"reads\":%b,\"steps\":[%s]}]"
                .formatted(parts[0], client.startsWith("consumer "), parts.length > 1 ? "\"" + parts[1] + "\"" : "");
    }

    private static String problems(String all) {
        return ",\"problems\":[" + (all.isEmpty() ? "" : "\"" + all.replace("; ", "\",\"") + "\"") + "]";
    }

    private static String stoodStill(String times) {
        String[] ends = times.split(" to ", 2);
        return ",\"from\":" + nanos(ends[0]) + ",\"to\":" + nanos(ends[1]) + ",\"by\":\"the harness was stopped\"";
    }

    private static long nanos(String seconds) {
        return Math.round(Double.parseDouble(seconds.replace("s", "")) * 1e9);
    }

    private static String targets(String all) {
        String[] parts = all.split(" effects(?: (?=[\\w-]+=)|$)", 2);
        return targetsAlone(parts[0]) + (parts.length == 1 ? "" : effects(parts[1]));
    }

    private static String effects(String notation) {
        Map<String, List<String>> lists = new LinkedHashMap<>();
        for (String one : notation.isEmpty() ? new String[0] : notation.split(",", -1)) {
            String[] field = one.split("=", 2);
            lists.computeIfAbsent(field[0], name -> new ArrayList<>()).add(effectTarget(field[1]));
        }
        return lists.entrySet().stream()
                .map(list -> "\"" + list.getKey() + "\":[" + String.join(",", list.getValue()) + "]")
                .collect(Collectors.joining(",", ",\"effects\":{", "}"));
    }

    /** A target is a node id, a name, or the records of a partition below an offset: {@code a<5}. */
    private static String effectTarget(String target) {
        String[] parts = target.split("<", 2);
        if (parts.length == 2) {
            return "{\"partition\":\"%s\",\"before\":%s}".formatted(parts[0], parts[1]);
        }
        return target.matches("\\d+") ? target : "\"" + target + "\"";
    }

    private static String targetsAlone(String target) {
        boolean optional = target.endsWith(" ?");
        String last = optional ? target.substring(0, target.length() - 2) : target;
        String[] halves = last.split(" ! ", 2);
        String error = halves.length == 1 ? "" : ",\"error\":\"" + halves[1] + "\"";
        return ",\"targets\":[\"" + halves[0] + "\"]" + error + (optional ? ",\"optional\":true" : "");
    }

    private void contract(String topic, List<String> words) {
        if (words.get(0).equals("applied")) {
            String value = "{\"kind\":\"applied\",\"topic\":\"%s\",\"broker\":%s}";
            words.stream()
                    .skip(1)
                    .forEach(broker -> row("\"observer\"", "info", "contract", value.formatted(topic, broker), ""));
            return;
        }
        String notBefore =
                words.get(0).startsWith("not-before=") ? words.get(0).split("=", 2)[1] : Long.toString(index);
        String fields = words.stream()
                .filter(word -> word.contains("=") && !word.startsWith("not-before="))
                .map(word -> jsonField(word.split("=", 2)[0], word.split("=", 2)[1]))
                .collect(Collectors.joining(","));
        String value = "{\"kind\":\"changed\",\"topic\":\"%s\",\"not-before\":%s,\"contract\":{%s}}";
        row("\"observer\"", "info", "contract", value.formatted(topic, notBefore, fields), "");
    }

    private void observer(String key, String rest) {
        if (!rest.matches(".* (leader|follower|leo=.*|resigned-in=.*)")) {
            partitionState("cluster", key, rest);
            return;
        }
        String fields = rest.replaceAll(" ([a-z-]+)=", ",\"$1\":").replaceAll(" ([a-z]+)$", ",\"role\":\"$1\"");
        row("\"observer\"", "info", "replica", "{\"%s\":{\"replica\":%s}}".formatted(key, fields), "");
    }

    private void partitionState(String source, String key, String rest) {
        String[] parts = rest.split(" +", -1);
        StringBuilder row = new StringBuilder("{\"" + key + "\":{\"leader\":" + parts[0]);
        for (int i = 1; i < parts.length; i++) {
            String[] field = parts[i].split("=", -1);
            row.append(",\"").append(field[0]).append("\":");
            row.append(
                    switch (field[0]) {
                        case "isr" -> "[" + field[1] + "]";
                        case "topic-id" -> "\"" + field[1] + "\"";
                        default -> field[1];
                    });
        }
        row("\"observer\"", "info", source, row + "}}", "");
    }

    private void row(String process, String type, String f, String value, String extra) {
        lines.add("{\"index\":" + index++ + ",\"time\":" + time + ",\"process\":" + process + ",\"type\":\"" + type
                + "\",\"f\":\"" + f + "\",\"value\":" + value + extra + "}");
        time += 1_000_000;
    }
}
