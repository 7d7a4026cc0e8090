package io.sunder.harness.junit;

/**
 * One broker.
 *
 * @param id its node id, from 1
 */
public record Broker(int id) implements Nodes {

    @Override
    public String toString() {
        return "broker-" + id;
    }
}
