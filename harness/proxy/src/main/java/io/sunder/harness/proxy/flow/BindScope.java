package io.sunder.harness.proxy.flow;

/**
 * The addresses that an engine may bind. Proxies have no authentication, so use anything but loopback only in a
 * private network, such as that of a run's containers.
 */
public enum BindScope {
    /** 127.0.0.0/8 and ::1. */
    LOOPBACK,
    /** Every address of the machine or container. */
    ANYWHERE
}
