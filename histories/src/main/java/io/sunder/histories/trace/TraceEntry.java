package io.sunder.histories.trace;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;

/**
 * One line of a trace. The order of entries respects causality: a message precedes everything that its receiver did
 * because of it. A node may have sent a message some time before its entry, so the message can describe an older state
 * than the entries before it.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
    @JsonSubTypes.Type(value = TraceMessage.class, name = "message"),
    @JsonSubTypes.Type(value = MessageDelivery.class, name = "delivery"),
    @JsonSubTypes.Type(value = MetadataChange.class, name = "metadata"),
    @JsonSubTypes.Type(value = TraceGap.class, name = "gap")
})
public sealed interface TraceEntry permits TraceMessage, MessageDelivery, MetadataChange, TraceGap {
    /** Returns the sequence number. It increases from entry to entry, not always by one. */
    long sequence();

    /** Returns the time on the history's clock. */
    long timeNanos();

    /** Returns the number of history events that certainly precede this entry. */
    long eventsBefore();
}
