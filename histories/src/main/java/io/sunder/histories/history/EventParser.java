package io.sunder.histories.history;

import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.HistoryException.MalformedEventException;
import io.sunder.histories.history.ReplicaLogs.ReplicaReads;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Turns the JSON of one row into an {@link Event}, token by token. Only rows of the nemesis and the observer, and rows
 * whose {@code value} comes before their {@code f} and {@code process}, pass through a tree.
 */
public final class EventParser {
    private static final Acks[] ACKS = Acks.values();
    private static final EventType[] TYPES = EventType.values();
    private static final OperationKind[] KINDS = OperationKind.values();

    private final JsonMapper mapper;
    private final MicroOps microOps;
    private final ReplicaReads replicaReads;
    private final Keys keys;
    private final PlainRows plainJson;
    private final PlainRows plainEdn;
    private Event event = new Event();
    private boolean hasProcess;
    private boolean hasType;
    private boolean hasF;
    private long lastTime;

    public EventParser(JsonMapper mapper, Keys keys, ValueNumbers values) {
        this.mapper = mapper;
        this.keys = keys;
        this.plainJson = new PlainRows(PlainRows.Notation.JSON, keys);
        this.plainEdn = new PlainRows(PlainRows.Notation.EDN, keys);
        this.microOps = new MicroOps(keys, values);
        this.replicaReads = new ReplicaReads(keys, microOps);
    }

    /** For rows from the middle of a history: until one tells its time, times are negative. */
    static EventParser ofPiece(Keys keys, ValueNumbers values) {
        EventParser parser = new EventParser(Rows.MAPPER, keys, values);
        parser.lastTime = -1;
        return parser;
    }

    /**
     * Reads one row from its bytes, JSON or EDN, if it has the form in which recorders write most rows.
     *
     * @param buffer holds rows, and a byte 0 behind the last of them
     * @param from where the row begins
     * @param target takes the row; what it held before is gone
     * @return where the row ends, or a negative number if only {@link #parse} can read it
     */
    public int parsePlain(byte[] buffer, int from, Event target) {
        target.clear();
        boolean edn = buffer[from] == '{' && buffer[from + 1] == ':';
        int end = (edn ? plainEdn : plainJson).read(buffer, from, target);
        if (end >= 0) {
            lastTime = target.time;
        }
        return end;
    }

    /**
     * Reads one row.
     *
     * @param parser stands at the row's START_OBJECT, and afterwards at its END_OBJECT
     * @param target takes the row; what it held before is gone
     * @throws MalformedEventException if the row is no event
     */
    public void parse(JsonParser parser, Event target) {
        event = target;
        event.clear();
        hasProcess = false;
        hasType = false;
        hasF = false;
        JsonNode early = null;
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            early = field(name, parser, early);
        }
        requireComplete();
        if (early != null) {
            try (JsonParser tokens = mapper.treeAsTokens(early)) {
                tokens.nextToken();
                value(tokens);
            }
        }
    }

    private @Nullable JsonNode field(String name, JsonParser parser, @Nullable JsonNode early) {
        switch (name) {
            case "index" -> event.index = Tokens.nonNegative(parser, "index");
            case "time" -> event.time = Tokens.integer(parser, "time");
            case "process" -> process(parser);
            case "type" -> type(parser);
            case "f" -> f(parser);
            case "seek-to-beginning?" -> event.seekToBeginning = parser.currentToken() == JsonToken.VALUE_TRUE;
            case "commit-invoked" -> {
                if (parser.currentToken() != JsonToken.VALUE_NULL) {
                    event.commitInvoked = Tokens.nonNegative(parser, "commit-invoked");
                }
            }
            case "acks" -> acks(parser);
            case "producer" -> producer(parser);
            case "group" -> group(parser);
            case "record-keys" -> {
                if (parser.currentToken() != JsonToken.VALUE_NULL) {
                    event.setRecordKeys(microOps.recordKeys(parser));
                }
            }
            case "consumed" -> consumed(parser);
            case "error" -> error(parser);
            case "value" -> {
                if (!hasF || !hasProcess) {
                    return BoundedTree.read(parser);
                }
                value(parser);
            }
            default -> parser.skipChildren();
        }
        return early;
    }

    /** Only {@code "0"}, {@code "1"} and {@code "all"} say something; a field of that name may be anybody's. */
    private void acks(JsonParser parser) {
        if (parser.currentToken() == JsonToken.VALUE_STRING) {
            for (Acks candidate : ACKS) {
                if (Tokens.isWord(parser, candidate.json())) {
                    event.acks = candidate;
                }
            }
        } else {
            parser.skipChildren();
        }
    }

    /** A field of that name may be anybody's: only an integer says something. */
    private void producer(JsonParser parser) {
        if (parser.currentToken() == JsonToken.VALUE_NUMBER_INT) {
            event.producer = Tokens.nonNegative(parser, "producer");
        } else {
            parser.skipChildren();
        }
    }

    /** A text, or any JSON: Jepsen writes such as {@code [":timeout","..."]}. */
    private void error(JsonParser parser) {
        if (parser.currentToken() == JsonToken.VALUE_STRING) {
            event.error = parser.getString();
        } else if (parser.currentToken() != JsonToken.VALUE_NULL) {
            event.error = BoundedTree.read(parser).toString();
        }
    }

    private void group(JsonParser parser) {
        if (parser.currentToken() == JsonToken.VALUE_STRING) {
            event.groupName = parser.getString();
        } else {
            parser.skipChildren();
        }
    }

    /** {@code {"group":"g","orders-0":[1000,1010]}}: what a transaction consumed of its source. */
    private void consumed(JsonParser parser) {
        if (parser.currentToken() == JsonToken.VALUE_NULL) {
            return;
        }
        Tokens.expect(parser, JsonToken.START_OBJECT, "a map with group and ranges of offsets");
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            if (name.equals("group")) {
                group(parser);
            } else {
                Tokens.expect(parser, JsonToken.START_ARRAY, "a range [from,to] of offsets");
                parser.nextToken();
                long from = Tokens.nonNegative(parser, "an offset");
                parser.nextToken();
                event.addRange(keys.id(name), from, Tokens.nonNegative(parser, "an offset"));
                Tokens.end(parser, "a range [from,to] of offsets");
            }
        }
    }

    /** {@code {"orders-0":[1000,1001,1007]}}. */
    private void acknowledged(JsonParser parser) {
        if (parser.currentToken() == JsonToken.VALUE_NULL) {
            return;
        }
        Tokens.expect(parser, JsonToken.START_OBJECT, "a map from key to offsets");
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            Tokens.expect(parser, JsonToken.START_ARRAY, "a list of offsets");
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                long offset = Tokens.nonNegative(parser, "an offset");
                event.addRange(keys.id(name), offset, offset + 1);
            }
        }
    }

    /** {@code {"group":"g","assigned":{"orders-0":1010},"revoked":["orders-1"],"lost":[]}}. */
    private void rebalance(JsonParser parser) {
        if (parser.currentToken() == JsonToken.VALUE_NULL) {
            return;
        }
        Tokens.expect(parser, JsonToken.START_OBJECT, "a map with assigned, revoked and lost keys");
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            switch (name) {
                case "group" -> group(parser);
                case "assigned" -> offsets(parser);
                case "revoked", "lost" -> {
                    Tokens.expect(parser, JsonToken.START_ARRAY, "a list of keys");
                    while (parser.nextToken() != JsonToken.END_ARRAY) {
                        event.addKey(microOps.key(parser), Event.TAKEN_AWAY);
                    }
                }
                default -> parser.skipChildren();
            }
        }
    }

    private void process(JsonParser parser) {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.VALUE_NUMBER_INT) {
            event.process = Tokens.nonNegative(parser, "process");
        } else if (token == JsonToken.VALUE_STRING) {
            event.process = switch (parser.getString()) {
                case "nemesis" -> Event.NEMESIS;
                case "observer" -> Event.OBSERVER;
                default ->
                    throw new MalformedEventException(
                            "process must be an integer, \"nemesis\" or \"observer\", found " + Tokens.quoted(parser));
            };
        } else {
            throw new MalformedEventException(
                    "process must be an integer, \"nemesis\" or \"observer\", found " + Tokens.quoted(parser));
        }
        hasProcess = true;
    }

    private void type(JsonParser parser) {
        Tokens.requireString(parser, "type");
        for (EventType candidate : TYPES) {
            if (Tokens.isWord(parser, candidate.json())) {
                event.type = candidate;
                hasType = true;
                return;
            }
        }
        throw new MalformedEventException("type must be one of invoke, ok, fail, info, found " + Tokens.quoted(parser));
    }

    private void f(JsonParser parser) {
        Tokens.requireString(parser, "f");
        hasF = true;
        for (OperationKind candidate : KINDS) {
            if (candidate != OperationKind.OTHER && Tokens.isWord(parser, candidate.json())) {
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
        switch (event.kind) {
            case SEND, POLL, TXN -> microOps.read(parser, event);
            case ASSIGN, SUBSCRIBE, END_OFFSETS, COMMIT -> keys(parser);
            case REBALANCE -> rebalance(parser);
            case ACKNOWLEDGE -> acknowledged(parser);
            case REPLICA_READ -> replicaReads.read(parser, event);
            case CRASH, OTHER -> parser.skipChildren();
        }
    }

    /** Either a list of keys or, of answered end offsets and of a commit, a map from key to offset. */
    private void keys(JsonParser parser) {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.START_ARRAY) {
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                event.addKey(microOps.key(parser), Event.UNKNOWN_OFFSET);
            }
        } else if (token == JsonToken.START_OBJECT
                && (event.kind == OperationKind.END_OFFSETS || event.kind == OperationKind.COMMIT)) {
            offsets(parser);
        } else if (token != JsonToken.VALUE_NULL) {
            throw new MalformedEventException("the value of " + event.f + " must be a list of keys, found " + token);
        }
    }

    /** A map from key to offset. What is null is left out, but for a rebalance, where the key counts without its offset. */
    private void offsets(JsonParser parser) {
        Tokens.expect(parser, JsonToken.START_OBJECT, "a map from key to offset");
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            if (parser.currentToken() != JsonToken.VALUE_NULL) {
                event.addKey(keys.id(name), Tokens.nonNegative(parser, "an offset"));
            } else if (event.kind == OperationKind.REBALANCE) {
                event.addKey(keys.id(name), Event.UNKNOWN_OFFSET);
            }
        }
    }

    private void requireComplete() {
        String missing = event.index < 0 ? "index" : !hasProcess ? "process" : !hasType ? "type" : !hasF ? "f" : "";
        if (!missing.isEmpty()) {
            throw new MalformedEventException("the event has no " + missing);
        }
        if (event.time < 0) {
            event.time = lastTime; // a history without times can be checked all the same
        }
        lastTime = event.time;
    }
}
