package io.sunder.simulator.net;

import io.sunder.simulator.hooks.Fiber;
import io.sunder.simulator.kernel.BusyLoop;
import io.sunder.simulator.kernel.SimulatedThread;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.AbstractSelectableChannel;
import java.nio.channels.spi.AbstractSelectionKey;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A level-triggered selector, like the JDK's. Keys are selected in the order of their registration. */
final class SimulatedSelector extends AbstractSelector {
    private final List<Key> keys = new ArrayList<>();
    private final Set<SelectionKey> selected = new LinkedHashSet<>();
    private @Nullable SimulatedThread selecting;
    private boolean wokenUp;
    private int registrations;

    SimulatedSelector(SelectorProvider provider) {
        super(provider);
    }

    private int poll(long timeoutNanos) {
        requireOpen();
        dropCancelledKeys();
        SimulatedThread self = SimulatedThread.current();
        if (timeoutNanos == 0 || canReturn() || self.thread().isInterrupted()) {
            self.spin(BusyLoop.Work.POLL);
        } else {
            selecting = self;
            self.await(this::canReturn, timeoutNanos);
            selecting = null;
        }
        wokenUp = false;
        dropCancelledKeys();
        int updated = 0;
        for (Key key : keys) {
            updated += key.select() ? 1 : 0;
        }
        return updated;
    }

    private boolean canReturn() {
        for (int i = 0; i < keys.size() && !wokenUp; i++) {
            if (keys.get(i).currentOps() != 0) {
                return true;
            }
        }
        return wokenUp;
    }

    private void dropCancelledKeys() {
        if (cancelledKeys().isEmpty()) {
            return;
        }
        for (Key key : List.copyOf(keys)) {
            if (!key.isValid()) {
                keys.remove(key);
                selected.remove(key);
                key.readiness.deregister(key);
                deregister(key);
            }
        }
        cancelledKeys().clear();
    }

    private void requireOpen() {
        if (!isOpen()) {
            throw new ClosedSelectorException();
        }
    }

    private void wakeSelectingThread() {
        if (selecting != null) {
            selecting.wake();
        }
    }

    @Override
    protected SelectionKey register(AbstractSelectableChannel channel, int interestOps, @Nullable Object attachment) {
        Key key = new Key(channel, ((ChannelReadiness.Source) channel).readiness());
        key.attach(attachment);
        keys.add(key);
        key.readiness.register(key);
        return key.interestOps(interestOps);
    }

    @Override
    protected void implCloseSelector() {
        keys.forEach(Key::cancel);
        dropCancelledKeys();
        wakeup();
    }

    @Override
    public Set<SelectionKey> keys() {
        requireOpen();
        return Collections.unmodifiableSet(new LinkedHashSet<>(keys));
    }

    @Override
    public Set<SelectionKey> selectedKeys() {
        requireOpen();
        return selected;
    }

    @Override
    public int selectNow() {
        return poll(0);
    }

    @Override
    public int select(long timeoutMillis) {
        if (timeoutMillis < 0) {
            throw new IllegalArgumentException("Negative timeout");
        }
        return poll(timeoutMillis == 0 ? Fiber.NO_TIMEOUT : TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
    }

    @Override
    public int select() {
        return poll(Fiber.NO_TIMEOUT);
    }

    @Override
    public Selector wakeup() {
        wokenUp = true;
        wakeSelectingThread();
        return this;
    }

    /** The registration of one channel. */
    final class Key extends AbstractSelectionKey {
        private final SelectableChannel channel;
        private final ChannelReadiness readiness;
        private final int number = registrations++;
        private int interestOps;
        private int readyOps;

        private Key(SelectableChannel channel, ChannelReadiness readiness) {
            this.channel = channel;
            this.readiness = readiness;
        }

        private int currentOps() {
            return interestOps != 0 && isValid() ? readiness.readyOps() & interestOps : 0;
        }

        /** Adds this key to the selected keys if it is ready, and returns whether its ready set was updated. */
        private boolean select() {
            int current = currentOps();
            if (current == 0) {
                return false;
            }
            int before = selected.add(this) ? 0 : readyOps;
            readyOps = before | current;
            return readyOps != before;
        }

        void wakeIfReady() {
            if (currentOps() != 0) {
                wakeSelectingThread();
            }
        }

        private void requireValid() {
            if (!isValid()) {
                throw new CancelledKeyException();
            }
        }

        @Override
        public SelectableChannel channel() {
            return channel;
        }

        @Override
        public Selector selector() {
            return SimulatedSelector.this;
        }

        @Override
        public int interestOps() {
            requireValid();
            return interestOps;
        }

        @Override
        public SelectionKey interestOps(int ops) {
            requireValid();
            if ((ops & ~channel.validOps()) != 0) {
                throw new IllegalArgumentException("invalid operations " + ops);
            }
            interestOps = ops;
            return this;
        }

        @Override
        public int readyOps() {
            requireValid();
            return readyOps;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return this == other;
        }

        /** Identity hash codes are all equal in the simulator's JVM. */
        @Override
        public int hashCode() {
            return number;
        }
    }
}
