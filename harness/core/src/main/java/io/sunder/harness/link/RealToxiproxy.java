package io.sunder.harness.link;

import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import eu.rekawek.toxiproxy.model.Toxic;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import eu.rekawek.toxiproxy.model.ToxicList;
import eu.rekawek.toxiproxy.model.toxic.Timeout;
import io.sunder.harness.link.LinkEffect.LinkToxic;
import io.sunder.harness.proxy.EngineAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.ToLongFunction;

/**
 * A Toxiproxy server, which injects the faults on bytes. Sunder's engine sends the connections of each link through one
 * of its proxies. Thread-safe.
 *
 * @param api the address of its API, as the harness reaches it
 * @param host its address, as the engines reach it
 * @param prefix precedes the names of the links, on a server that several runs may share
 */
public record RealToxiproxy(InetSocketAddress api, InetAddress host, String prefix) {
    /** Removing a toxic can take several times five seconds if a receiver does not read. */
    private static final int TIMEOUT_SECONDS = 30;

    /** Returns a server on this machine. */
    public static RealToxiproxy local(InetSocketAddress api, String prefix) {
        return new RealToxiproxy(api, InetAddress.getLoopbackAddress(), prefix);
    }

    EngineAddress address() {
        return EngineAddress.withoutToken(api);
    }

    /** Throws {@link LinkException} unless the server responds. */
    void requireResponse() {
        try {
            call(() -> address().client().version());
        } catch (IOException e) {
            throw new LinkException("no Toxiproxy responds at " + LinkMesh.format(api), e);
        }
    }

    /** Creates a proxy, and routes the engine's proxy of the same name through it. */
    Hop join(String name, EngineApi engine) throws IOException {
        ToxiproxyClient client = address().client();
        String anyPort = LinkMesh.format(new InetSocketAddress(host, 0));
        Hop hop = new Hop(client.createProxy(prefix + name, anyPort, anyPort));
        try {
            hop.proxy.setUpstream(engine.takeDetour(name, hop.proxy.getListen()));
        } catch (IOException e) {
            hop.delete();
            throw e;
        }
        return hop;
    }

    /** The proxy of one link. */
    record Hop(Proxy proxy) {
        void add(String name, String stream, LinkToxic toxic) throws IOException {
            ToxicList toxics = proxy.toxics();
            ToxicDirection direction = ToxicDirection.valueOf(stream.toUpperCase(Locale.ROOT));
            ToLongFunction<String> value = key -> toxic.attributes().get(key) instanceof Number n ? n.longValue() : 0;
            call(() -> {
                switch (toxic.type()) {
                    case "latency" -> {
                        var latency = toxics.latency(name, direction, value.applyAsLong("latency"));
                        // An update releases the bytes that the toxic holds.
                        if (value.applyAsLong("jitter") > 0) {
                            latency.setJitter(value.applyAsLong("jitter"));
                        }
                    }
                    case "slicer" ->
                        toxics.slicer(name, direction, value.applyAsLong("average_size"), value.applyAsLong("delay"))
                                .setSizeVariation(value.applyAsLong("size_variation"));
                    case "bandwidth" -> toxics.bandwidth(name, direction, value.applyAsLong("rate"));
                    case "slow_close" -> toxics.slowClose(name, direction, value.applyAsLong("delay"));
                    case "timeout" -> toxics.timeout(name, direction, value.applyAsLong("timeout"));
                    case "reset_peer" -> toxics.resetPeer(name, direction, value.applyAsLong("timeout"));
                    case "limit_data" -> toxics.limitData(name, direction, value.applyAsLong("bytes"));
                    default -> throw new IOException("Toxiproxy has no toxic " + toxic.type());
                }
            });
        }

        boolean hasAll(Set<String> names) throws IOException {
            Set<String> missing = new HashSet<>(names);
            call(() -> proxy.toxics().getAll().forEach(toxic -> missing.remove(toxic.getName())));
            return missing.isEmpty();
        }

        /**
         * Removes the named toxics if they exist. Toxiproxy 2.12 loses track of a half-closed connection if a toxic is
         * removed while a later one holds its bytes, and crashes when the next is added. So a toxic that is not the
         * last of its stream is only switched off, and is removed together with the later ones. No bytes pass a timeout
         * toxic, and only its removal closes the connections. The caller must not change the proxy's toxics
         * concurrently.
         */
        void remove(Set<String> names) throws IOException {
            call(() -> {
                List<? extends Toxic> all = proxy.toxics().getAll();
                Set<ToxicDirection> followed = EnumSet.noneOf(ToxicDirection.class);
                for (int i = all.size() - 1; i >= 0; i--) {
                    Toxic toxic = all.get(i);
                    boolean named = names.contains(toxic.getName());
                    boolean last = !followed.contains(toxic.getStream());
                    if ((named && toxic instanceof Timeout) || (last && (named || toxic.getToxicity() == 0))) {
                        toxic.remove();
                    } else {
                        followed.add(toxic.getStream());
                        if (named) {
                            toxic.setToxicity(0);
                        }
                    }
                }
            });
        }

        void setEnabled(boolean enabled) throws IOException {
            call(enabled ? proxy::enable : proxy::disable);
        }

        void delete() throws IOException {
            call(proxy::delete);
        }
    }

    private interface ApiCall {
        void run() throws IOException;
    }

    /** Toxiproxy's client has no timeout of its own. */
    private static void call(ApiCall call) throws IOException {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            call.run();
            return true;
        });
        Thread.ofPlatform().daemon().name("sunder-toxiproxy").start(task);
        try {
            task.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IOException(
                    "Toxiproxy failed: " + Objects.requireNonNull(e.getCause()).getMessage(), e);
        } catch (TimeoutException e) {
            throw new IOException("Toxiproxy did not respond within " + TIMEOUT_SECONDS + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for Toxiproxy", e);
        }
    }
}
