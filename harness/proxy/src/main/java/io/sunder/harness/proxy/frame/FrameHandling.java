package io.sunder.harness.proxy.frame;

/** What the engine does with a frame. */
public enum FrameHandling {
    /** It is written to the receiver's socket. */
    FORWARDED,
    /** It is not forwarded at once. A {@link CapturedEvent.Kind#RELEASE} follows, unless the capture ends first. */
    HELD,
    DROPPED,
    /** The engine answers this request itself. */
    INTERCEPTED,
    /** The engine has made up this response to an intercepted request. */
    INJECTED
}
