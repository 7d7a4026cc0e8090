package io.sunder.histories.history.read;

import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.FieldNames;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.StrictJson;
import io.sunder.histories.history.read.ReplicaLogs.ReplicaReads;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/**
 * Parses the JSON of one row into an {@link Event}, token by token. A tree is built only for nemesis and observer
 * events, and for events whose {@code value} precedes their {@code f} and {@code process}.
 */
public final class EventParser {
    /** Precedes the process number of a rebalance in an export for Jepsen, whose clients have no such event. */
    public static final String MEMBER = "member-";

    private static final Acks[] ACKS = Acks.values();
    private static final EventType[] TYPES = EventType.values();
    private static final OperationKind[] KINDS = OperationKind.values();

    /** The fields whose parsers describe an invalid element without naming the field. */
    private static final Set<String> NESTED_FIELDS = Set.of(
            "value",
            "record-keys",
            "tombstones",
            "consumed",
            "leader-epochs",
            "positions",
            "truncated",
            "rebalance-log");

    private static final FieldNames FIELDS = new FieldNames(List.of(
            "index",
            "time",
            "process",
            "type",
            "value",
            "error",
            "auto-commit",
            "seek-to-beginning?",
            "commit-invoked",
            "acks",
            "idempotence",
            "producer",
            "late",
            "group",
            "client-id",
            "record-keys",
            "tombstones",
            "consumed",
            "leader-epochs",
            "positions",
            "truncated",
            "rebalance-log"));

    /** The fields that are maps. A number or a text under a similar name, such as {@code consumer}, is the user's. */
    private static final Set<String> MAPS = Set.of("consumed", "leader-epochs", "positions", "truncated");

    private static final FieldNames REBALANCE_FIELDS = new FieldNames(List.of("group", "assigned", "revoked", "lost"));

    private static final Set<OperationKind> RETURN_OFFSETS =
            Set.of(OperationKind.END_OFFSETS, OperationKind.COMMIT, OperationKind.COMMITTED_OFFSETS);

    private final JsonMapper mapper;
    private final MicroOps microOps;
    private final ReplicaReads replicaReads;
    private final PartitionIds partitions;
    private final PlainRows plainJson;
    private final PlainRows plainEdn;
    private final List<String> names = new ArrayList<>();
    private Event event = new Event();
    private boolean hasSimilarName;
    private boolean hasProcess;
    private boolean hasType;
    private boolean hasF;
    private boolean hasValue;
    private boolean listsPartitions;
    private long lastTime;
    private boolean foreign;

    /** The error for a field of the wrong type, if the event turns out to be a known operation of a client. */
    private @Nullable String wrongType;

    public EventParser(JsonMapper mapper, PartitionIds partitions, ValueIds values) {
        this.mapper = mapper;
        this.partitions = partitions;
        this.plainJson = new PlainRows(PlainRows.Notation.JSON, partitions, values);
        this.plainEdn = new PlainRows(PlainRows.Notation.EDN, partitions, values);
        this.microOps = new MicroOps(partitions, values);
        this.replicaReads = new ReplicaReads(partitions, microOps);
    }

    /** Creates a parser for a piece that starts within a history. Times are negative until an event specifies one. */
    static EventParser ofPiece(PartitionIds partitions, ValueIds values) {
        EventParser parser = new EventParser(Rows.MAPPER, partitions, values);
        parser.lastTime = -1;
        return parser;
    }

    /** Sets the header of the history, which decides what becomes of a malformed event. */
    public void header(HistoryHeader header) {
        foreign = header.foreign();
    }

    /**
     * Parses a JSON or EDN row directly from its bytes, if it has the layout that recorders use for most events.
     *
     * @param buffer contains rows, followed by a zero byte
     * @param from the start of the row
     * @param target overwritten with the event
     * @return the end of the row, or a negative number if the row requires {@link #parse}
     */
    public int parsePlain(byte[] buffer, int from, Event target) {
        target.clear();
        boolean edn = buffer[from] == '{' && buffer[from + 1] == ':';
        int end = (edn ? plainEdn : plainJson).read(buffer, from, target);
        if (end >= 0 && target.type == EventType.OK && !target.hasPollResults && target.kind != OperationKind.POLL) {
            return -1; // parse reports the error
        } else if (end >= 0) {
            lastTime = target.time;
        }
        return end;
    }

    /**
     * Parses one row.
     *
     * @param parser positioned at the row's START_OBJECT; on return, at its END_OBJECT
     * @param target overwritten with the event
     * @throws MalformedEventException if the row is not a valid event; in a {@linkplain HistoryHeader#foreign foreign}
     *     history, the event is {@linkplain Event#isSkipped skipped} instead
     */
    public void parse(JsonParser parser, Event target) {
        event = target;
        int depth = parser.streamReadContext().getNestingDepth();
        try {
            fields(parser);
        } catch (MalformedEventException e) {
            if (!foreign) {
                throw e;
            }
            while (parser.streamReadContext().getNestingDepth() >= depth && parser.nextToken() != null) {
                // the rest of the row
            }
            event.process = hasProcess ? event.process : Event.NEMESIS;
            event.time = Math.max(event.time, lastTime);
            event.skip(e.getMessage());
        }
    }

    private void fields(JsonParser parser) {
        event.clear();
        hasProcess = false;
        hasType = false;
        hasF = false;
        hasValue = false;
        listsPartitions = false;
        wrongType = null;
        hasSimilarName = false;
        names.clear();
        JsonNode deferredValue = null;
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            names.add(name);
            deferredValue = namedField(name, parser, deferredValue);
        }
        if (hasSimilarName) {
            FIELDS.rejectMisspelt(names);
        }
        requireComplete();
        if (event.error != null && event.truncated.isEmpty()) {
            event.truncated = TruncatedPosition.ofError(event.error);
        }
        if (deferredValue != null) {
            try (JsonParser tokens = mapper.treeAsTokens(deferredValue)) {
                tokens.nextToken();
                namedField("value", tokens, null);
            }
        }
        event.hasPollResults &= hasValue || event.kind != OperationKind.POLL;
        if (wrongType != null && event.process >= 0 && event.kind != OperationKind.OTHER) {
            throw new MalformedEventException(wrongType);
        } else if (listsPartitions && event.type == EventType.OK && RETURN_OFFSETS.contains(event.kind)) {
            throw new MalformedEventException(
                    "the value of a completed " + event.f + " must be a map from partition to offset, found a list");
        } else if (event.process >= 0 && event.type == EventType.OK && !hasResult()) {
            throw withoutResult(event);
        }
    }

    static MalformedEventException withoutResult(Event event) {
        return new MalformedEventException("an ok " + event.f + " must have its result in the field value");
    }

    /** Returns whether the event has the result that an operation of its kind returns. It may be empty. */
    private boolean hasResult() {
        return switch (event.kind) {
            case POLL -> true; // left to OpenOperations, because its outcome may be unknown
            case TXN -> hasValue && event.hasPollResults;
            case SEND, END_OFFSETS, COMMITTED_OFFSETS, OPEN_TRANSACTIONS, REPLICA_READ -> hasValue;
            default -> true;
        };
    }

    private @Nullable JsonNode namedField(String name, JsonParser parser, @Nullable JsonNode deferredValue) {
        try {
            return field(name, parser, deferredValue);
        } catch (MalformedEventException e) {
            throw NESTED_FIELDS.contains(name) ? new MalformedEventException(name + ": " + e.getMessage()) : e;
        }
    }

    private @Nullable JsonNode field(String name, JsonParser parser, @Nullable JsonNode deferredValue) {
        switch (name) {
            case "index" -> event.index = Tokens.nonNegative(parser, "index");
            case "time" -> event.time = Tokens.integer(parser, "time");
            case "process" -> process(parser);
            case "type" -> type(parser);
            case "f" -> f(parser);
            case "auto-commit" -> event.autoCommit = isFlag(parser) && parser.getBooleanValue();
            case "seek-to-beginning?" -> event.seekToBeginning = isFlag(parser) && parser.getBooleanValue();
            case "commit-invoked" -> {
                if (parser.currentToken() != JsonToken.VALUE_NULL) {
                    event.commitInvoked = Tokens.nonNegative(parser, "commit-invoked");
                }
            }
            case "slice" -> {
                event.inSlice = true;
                parser.skipChildren();
            }
            case EdnRows.MALFORMED -> throw new MalformedEventException(text(parser, "is malformed"));
            case "acks" -> acks(parser);
            case "idempotence" -> event.idempotence = isFlag(parser) ? parser.getBooleanValue() : null;
            case "producer" -> event.producer = number(parser, name, event.producer);
            case "late" -> event.lateNanos = number(parser, name, event.lateNanos);
            case "group" -> event.groupName = text(parser, event.groupName);
            case "client-id" -> event.clientId = text(parser, event.clientId);
            case "record-keys" -> {
                if (parser.currentToken() != JsonToken.VALUE_NULL) {
                    event.setRecordKeys(microOps.recordKeys(parser));
                }
            }
            case "tombstones" -> MicroOps.tombstones(parser, event);
            case "consumed" -> consumed(parser);
            case "leader-epochs" -> leaderEpochs(parser);
            case "positions" -> positions(parser);
            case "truncated" -> truncated(parser);
            case "rebalance-log" -> rebalanceLog(parser);
            case "error" -> error(parser);
            case "value" -> {
                if (!hasF || !hasProcess) {
                    return BoundedTree.read(parser);
                }
                value(parser);
            }
            default -> unknownField(name, parser);
        }
        return deferredValue;
    }

    private void unknownField(String name, JsonParser parser) {
        boolean isMap = parser.currentToken() == JsonToken.START_OBJECT;
        if (FIELDS.meantBy(name).filter(meant -> isMap || !MAPS.contains(meant)).isPresent()) {
            hasSimilarName = true;
        } else {
            names.remove(names.size() - 1);
        }
        parser.skipChildren();
    }

    /**
     * Skips a value of the wrong type; null stands for an absent field. The error is deferred, because the nemesis and
     * the operations of other tools may use the field's name for something else.
     */
    private void reject(JsonParser parser, String expected) {
        if (parser.currentToken() != JsonToken.VALUE_NULL) {
            wrongType = parser.currentName() + " must be " + expected + ", found " + Tokens.quoted(parser);
            parser.skipChildren();
        }
    }

    private boolean isFlag(JsonParser parser) {
        if (parser.currentToken().isBoolean()) {
            return true;
        }
        reject(parser, "true or false");
        return false;
    }

    private void acks(JsonParser parser) {
        for (Acks candidate : ACKS) {
            if (parser.currentToken() == JsonToken.VALUE_STRING && Tokens.isString(parser, candidate.json())) {
                event.acks = candidate;
                return;
            }
        }
        reject(parser, "\"0\", \"1\" or \"all\"");
    }

    /** Accepts a string or any other JSON value. Jepsen writes errors such as {@code [":timeout","..."]}. */
    private void error(JsonParser parser) {
        if (parser.currentToken() == JsonToken.VALUE_STRING) {
            event.error = parser.getString();
        } else if (parser.currentToken() != JsonToken.VALUE_NULL) {
            event.error = BoundedTree.read(parser).toString();
        }
    }

    private long number(JsonParser parser, String name, long otherwise) {
        if (parser.currentToken() == JsonToken.VALUE_NUMBER_INT) {
            return Tokens.nonNegative(parser, name);
        }
        reject(parser, "an integer");
        return otherwise;
    }

    private String text(JsonParser parser, String otherwise) {
        if (parser.currentToken() == JsonToken.VALUE_STRING) {
            return parser.getString();
        }
        reject(parser, "a string");
        return otherwise;
    }

    /** Parses the offset ranges that a transaction consumed: {@code {"group":"g","orders-0":[1000,1010]}}. */
    private void consumed(JsonParser parser) {
        if (parser.currentToken() == JsonToken.VALUE_NULL) {
            return;
        }
        Tokens.expect(parser, JsonToken.START_OBJECT, "a map with group and ranges of offsets");
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            if (name.equals("group")) {
                event.groupName = text(parser, event.groupName);
            } else {
                Tokens.expect(parser, JsonToken.START_ARRAY, "a range [from,to] of offsets");
                parser.nextToken();
                long from = Tokens.nonNegative(parser, "an offset");
                parser.nextToken();
                event.addRange(partitions.id(name), from, Tokens.nonNegative(parser, "an offset"));
                Tokens.end(parser, "a range [from,to] of offsets");
            }
        }
    }

    /** Parses {@code {"orders-0":[[5,1009]]}}: pairs of a leader epoch and an offset. */
    private void leaderEpochs(JsonParser parser) {
        if (parser.currentToken() == JsonToken.VALUE_NULL) {
            return;
        }
        Tokens.expect(parser, JsonToken.START_OBJECT, "a map from partition to leader epochs");
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            Tokens.expect(parser, JsonToken.START_ARRAY, "a list of leader epochs");
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                Tokens.expect(parser, JsonToken.START_ARRAY, "a leader epoch [epoch,offset]");
                parser.nextToken();
                long epoch = Tokens.nonNegative(parser, "a leader epoch");
                if (epoch > Integer.MAX_VALUE) {
                    throw new MalformedEventException("a leader epoch must fit in 32 bits, found " + epoch);
                }
                parser.nextToken();
                event.addLeaderEpoch(partitions.id(name), (int) epoch, Tokens.nonNegative(parser, "an offset"));
                Tokens.end(parser, "a leader epoch [epoch,offset]");
            }
        }
    }

    /** Parses the positions after a poll: {@code {"orders-0":1010}}. */
    private void positions(JsonParser parser) {
        if (parser.currentToken() == JsonToken.START_OBJECT) {
            offsets(parser);
        } else {
            reject(parser, "a map from partition to offset");
        }
    }

    /** Parses {@code {"orders-0":[675,204]}}: a position and a divergent offset, of which either may be null. */
    private void truncated(JsonParser parser) {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            reject(parser, "a map from partition to offsets");
            return;
        }
        List<TruncatedPosition> positions = new ArrayList<>();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            Tokens.expect(parser, JsonToken.START_ARRAY, "a truncation [position,divergent offset]");
            positions.add(new TruncatedPosition(name, nextOffsetOrNull(parser), nextOffsetOrNull(parser)));
            Tokens.end(parser, "a truncation [position,divergent offset]");
        }
        event.truncated = List.copyOf(positions);
    }

    /** Parses {@code [{"type":"revoked","keys":["orders-0"]}]}. */
    private void rebalanceLog(JsonParser parser) {
        if (parser.currentToken() != JsonToken.START_ARRAY) {
            reject(parser, "a list of rebalances");
            return;
        }
        List<String> keys = new ArrayList<>();
        for (JsonNode rebalance : BoundedTree.read(parser)) {
            for (JsonNode key : StrictJson.read(rebalance.path("keys"), "keys", ArrayNode.class)) {
                keys.add(key.isIntegralNumber() ? key.asString() : StrictJson.read(key, "a key", String.class));
            }
        }
        event.rebalanced = List.copyOf(keys);
    }

    private static long nextOffsetOrNull(JsonParser parser) {
        return parser.nextToken() == JsonToken.VALUE_NULL
                ? Event.UNKNOWN_OFFSET
                : Tokens.nonNegative(parser, "an offset");
    }

    /** Parses {@code {"orders-0":[1000,1001,1007]}}. */
    private void acknowledged(JsonParser parser) {
        if (parser.currentToken() == JsonToken.VALUE_NULL) {
            return;
        }
        Tokens.expect(parser, JsonToken.START_OBJECT, "a map from partition to offsets");
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            Tokens.expect(parser, JsonToken.START_ARRAY, "a list of offsets");
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                long offset = Tokens.nonNegative(parser, "an offset");
                event.addRange(partitions.id(name), offset, offset + 1);
            }
        }
    }

    /** Parses {@code {"group":"g","assigned":{"orders-0":1010},"revoked":["orders-1"],"lost":[]}}. */
    private void rebalance(JsonParser parser) {
        if (parser.currentToken() == JsonToken.VALUE_NULL) {
            return;
        }
        Tokens.expect(parser, JsonToken.START_OBJECT, "a map with assigned, revoked and lost partitions");
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            switch (name) {
                case "group" -> event.groupName = text(parser, event.groupName);
                case "assigned" -> offsets(parser);
                case "revoked", "lost" -> {
                    Tokens.expect(parser, JsonToken.START_ARRAY, "a list of partitions");
                    while (parser.nextToken() != JsonToken.END_ARRAY) {
                        event.addPartition(microOps.partition(parser), Event.REVOKED);
                    }
                }
                default -> {
                    REBALANCE_FIELDS.rejectMisspelt(List.of(name));
                    parser.skipChildren();
                }
            }
        }
    }

    private void process(JsonParser parser) {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.VALUE_NUMBER_INT) {
            event.process = Tokens.nonNegative(parser, "process");
        } else if (token == JsonToken.VALUE_STRING && Tokens.isString(parser, "nemesis")) {
            event.process = Event.NEMESIS;
        } else if (token == JsonToken.VALUE_STRING && Tokens.isString(parser, "observer")) {
            event.process = Event.OBSERVER;
        } else if (token == JsonToken.VALUE_STRING && parser.getString().matches(MEMBER + "\\d{1,18}")) {
            event.process = Long.parseLong(parser.getString().substring(MEMBER.length()));
        } else {
            throw new MalformedEventException(
                    "process must be an integer, \"nemesis\" or \"observer\", found " + Tokens.quoted(parser));
        }
        hasProcess = true;
    }

    private void type(JsonParser parser) {
        Tokens.requireString(parser, "type");
        for (EventType candidate : TYPES) {
            if (Tokens.isString(parser, candidate.json())) {
                event.type = candidate;
                hasType = true;
                return;
            }
        }
        throw new MalformedEventException("type must be one of invoke, ok, fail, info, found " + Tokens.quoted(parser));
    }

    private void f(JsonParser parser) {
        if (foreign
                && hasProcess
                && event.process == Event.NEMESIS
                && parser.currentToken() != JsonToken.VALUE_STRING) {
            // A composed nemesis has names such as [:start :partition].
            hasF = true;
            event.kind = OperationKind.OTHER;
            event.f = BoundedTree.read(parser).toString();
            return;
        }
        Tokens.requireString(parser, "f");
        hasF = true;
        for (OperationKind candidate : KINDS) {
            if (candidate != OperationKind.OTHER && Tokens.isString(parser, candidate.json())) {
                event.kind = candidate;
                event.f = candidate.json();
                return;
            }
        }
        event.kind = OperationKind.OTHER;
        event.f = parser.getString();
    }

    private void value(JsonParser parser) {
        if (event.process < 0) {
            event.value = Optional.of(BoundedTree.read(parser));
            return;
        }
        hasValue = parser.currentToken() != JsonToken.VALUE_NULL;
        switch (event.kind) {
            case SEND, POLL, TXN -> microOps.read(parser, event);
            case ASSIGN, SUBSCRIBE, END_OFFSETS, COMMIT, READ_COMPLETE, COMMITTED_OFFSETS -> partitions(parser);
            case INIT_TRANSACTIONS -> {
                if (parser.currentToken() != JsonToken.VALUE_NULL) {
                    Tokens.requireString(parser, "a transactional id");
                    event.value = Optional.of(BoundedTree.read(parser));
                }
            }
            case OPEN_TRANSACTIONS -> event.value = Optional.of(BoundedTree.read(parser));
            case REBALANCE -> rebalance(parser);
            case ACKNOWLEDGE -> acknowledged(parser);
            case REPLICA_READ -> replicaReads.read(parser, event);
            case FLUSH, CRASH, OTHER -> parser.skipChildren();
        }
    }

    /** Parses a list of partitions or, for an end offsets response or a commit, a map from partition to offset. */
    private void partitions(JsonParser parser) {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.START_ARRAY) {
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                event.addPartition(microOps.partition(parser), Event.UNKNOWN_OFFSET);
                listsPartitions = true;
            }
        } else if (token == JsonToken.START_OBJECT
                && event.kind != OperationKind.ASSIGN
                && event.kind != OperationKind.SUBSCRIBE) {
            offsets(parser);
        } else if (token != JsonToken.VALUE_NULL) {
            throw new MalformedEventException(
                    "the value of " + event.f + " must be a list of partitions, found " + token);
        }
    }

    /** Parses a map from partition to offset. A null offset is kept only in a rebalance and committed offsets. */
    private void offsets(JsonParser parser) {
        Tokens.expect(parser, JsonToken.START_OBJECT, "a map from partition to offset");
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            if (parser.currentToken() != JsonToken.VALUE_NULL) {
                event.addPartition(partitions.id(name), Tokens.nonNegative(parser, "an offset"));
            } else if (event.kind == OperationKind.REBALANCE || event.kind == OperationKind.COMMITTED_OFFSETS) {
                event.addPartition(partitions.id(name), Event.UNKNOWN_OFFSET);
            }
        }
    }

    private void requireComplete() {
        String missing = event.index < 0 ? "index" : !hasProcess ? "process" : !hasType ? "type" : !hasF ? "f" : "";
        if (!missing.isEmpty()) {
            throw new MalformedEventException("the event has no " + missing);
        }
        if (event.time < -1) { // Jepsen writes -1 for an unknown time
            throw new MalformedEventException("time must not be negative, found " + event.time);
        } else if (event.time < 0) {
            event.time = lastTime; // a history without times can still be checked
        }
        lastTime = event.time;
    }
}
