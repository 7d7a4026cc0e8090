package io.sunder.harness.proxy.toxic;

import io.netty.buffer.ByteBuf;
import io.sunder.harness.proxy.flow.Flow;
import io.sunder.harness.proxy.flow.FlowStage;
import io.sunder.harness.proxy.flow.Toxic;
import io.sunder.harness.proxy.flow.ToxicMeter;

/** Closes the connection after forwarding a number of bytes, counted from when the toxic was added. */
record LimitDataToxic(long bytes) implements Toxic.Attributes {
    @Override
    public FlowStage stage(Flow flow, ToxicMeter meter) {
        return new Limiting(flow, meter);
    }

    private final class Limiting extends FlowStage {
        private final Flow flow;
        private final ToxicMeter meter;
        private long passedBytes;
        private boolean closed;

        Limiting(Flow flow, ToxicMeter meter) {
            this.flow = flow;
            this.meter = meter;
        }

        @Override
        public void data(ByteBuf chunk) {
            int size = chunk.readableBytes();
            meter.entered.add(size);
            long remaining = closed ? 0 : Math.max(0, bytes - passedBytes);
            if (size < remaining) {
                passedBytes += size;
                next().data(chunk);
                return;
            }
            if (remaining > 0) {
                passedBytes += remaining;
                next().data(chunk.readRetainedSlice((int) remaining));
            }
            chunk.release();
            close();
        }

        private void close() {
            if (!closed) {
                closed = true;
                meter.affectedConnections.increment();
                next().flush();
                flow.terminate();
                next().end();
            }
        }

        @Override
        public void end() {
            if (!closed) {
                closed = true;
                next().end();
            }
        }

        @Override
        public boolean accepting() {
            return closed || next().accepting();
        }

        @Override
        protected void replace(FlowStage previous) {
            if (previous instanceof Limiting limit) {
                passedBytes = limit.passedBytes;
                closed = limit.closed;
            } else {
                previous.removed();
            }
        }
    }
}
