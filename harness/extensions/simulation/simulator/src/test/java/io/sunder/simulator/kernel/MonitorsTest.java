package io.sunder.simulator.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.simulator.testing.Background;
import io.sunder.simulator.testing.InSimulation;
import io.sunder.simulator.testing.RealAndSimulated;
import io.sunder.simulator.testing.Simulations;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

@SuppressWarnings({"WaitNotInLoop", "UnsynchronizedOverridesSynchronized"}) // single waits are under test
class MonitorsTest {
    private final Object monitor = new Object();
    private int counter;

    @RealAndSimulated
    void aMonitorExcludesOthersWhileItsOwnerSleeps() throws Exception {
        List<Background<Boolean>> threads = Stream.generate(() -> Background.run(this::incrementSlowly))
                .limit(4)
                .toList();
        for (Background<Boolean> thread : threads) {
            thread.result();
        }
        assertThat(counter).isEqualTo(4);
    }

    private synchronized void incrementSlowly() throws InterruptedException {
        int before = counter;
        Thread.sleep(2);
        counter = before + 1;
    }

    @RealAndSimulated
    void aMonitorIsHeldUntilItsOutermostExit() throws Exception {
        Background<Boolean> other;
        synchronized (this) {
            incrementSlowly();
            assertThat(Thread.holdsLock(this)).isTrue();
            other = Background.run(this::incrementSlowly).waiting();
            Thread.sleep(10);
            assertThat(counter).isEqualTo(1);
        }
        assertThat(Thread.holdsLock(this)).isFalse();
        other.result();
        assertThat(counter).isEqualTo(2);
    }

    @RealAndSimulated
    void anExceptionReleasesBlocksAndMethods() throws Exception {
        assertThatThrownBy(this::throwInside).hasMessage("inside");
        assertThat(List.of(this, monitor, MonitorsTest.class)).noneMatch(held -> Thread.holdsLock(held));
        Background.run(this::incrementSlowly).result();
    }

    private synchronized void throwInside() {
        synchronized (monitor) {
            throwInsideStatic();
        }
    }

    private static synchronized void throwInsideStatic() {
        assertThat(Thread.holdsLock(MonitorsTest.class)).isTrue();
        throw new IllegalStateException("inside");
    }

    @RealAndSimulated
    void waitReleasesEveryEntryOfItsMonitorButNoOtherMonitor() throws Exception {
        Background<Boolean> waiter = Background.call(() -> {
                    synchronized (this) {
                        synchronized (monitor) {
                            awaitNotification();
                            return Thread.holdsLock(monitor);
                        }
                    }
                })
                .waiting();
        Background<Boolean> excluded = Background.run(this::incrementSlowly).waiting();
        synchronized (monitor) {
            Thread.sleep(10);
            assertThat(counter).isZero();
            monitor.notify();
        }
        assertThat(waiter.result()).isTrue();
        excluded.result();
    }

    private void awaitNotification() throws InterruptedException {
        synchronized (monitor) {
            monitor.wait();
        }
    }

    @RealAndSimulated
    void notifyWakesOneWaiterAndNotifyAllTheRest() throws Exception {
        List<Background<Boolean>> waiters = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            waiters.add(Background.run(this::awaitNotification).waiting());
        }
        synchronized (monitor) {
            monitor.notify();
            Thread.sleep(5);
            assertThat(waiters).noneMatch(waiter -> waiter.task().isDone());
        }
        Simulations.until(
                () -> waiters.stream().anyMatch(waiter -> waiter.task().isDone()));
        Thread.sleep(10);
        assertThat(waiters).filteredOn(waiter -> waiter.task().isDone()).hasSize(1);
        synchronized (monitor) {
            monitor.notifyAll();
        }
        Simulations.until(
                () -> waiters.stream().allMatch(waiter -> waiter.task().isDone()));
    }

    @RealAndSimulated
    void aNotificationWithoutWaitersIsLostAndTimedWaitsExpire() throws Exception {
        synchronized (monitor) {
            monitor.notifyAll();
            long startNanos = System.nanoTime();
            monitor.wait(10);
            monitor.wait(9, 1);
            TimeUnit.MILLISECONDS.timedWait(monitor, 10);
            assertThat(System.nanoTime() - startNanos).isGreaterThan(29_000_000);
        }
    }

    @RealAndSimulated
    void anInterruptedWaiterThrowsOnlyOnceItHasTheMonitorAgain() throws Exception {
        Background<List<Boolean>> waiter = Background.call(() -> {
            synchronized (monitor) {
                assertThatThrownBy(monitor::wait).isInstanceOf(InterruptedException.class);
                return List.of(Thread.holdsLock(monitor), Thread.interrupted(), counter == 1);
            }
        });
        Simulations.until(() -> Stream.of(waiter.thread().getState()).anyMatch(Thread.State.WAITING::equals));
        synchronized (monitor) {
            waiter.thread().interrupt();
            Thread.sleep(10);
            counter = 1;
        }
        assertThat(waiter.result()).containsExactly(true, false, true);
    }

    @RealAndSimulated
    void aNotificationIsNotLostOnAWaiterThatWasInterrupted() throws Exception {
        Background<Boolean> interrupted =
                Background.run(this::awaitNotification).waiting();
        Background<Boolean> second = Background.run(this::awaitNotification).waiting();
        interrupted.thread().interrupt();
        assertThatThrownBy(interrupted::result).isInstanceOf(InterruptedException.class);
        synchronized (monitor) {
            monitor.notify();
        }
        second.result();
    }

    @RealAndSimulated
    void anInterruptDoesNotLetAThreadIntoAMonitor() throws Exception {
        Background<Boolean> contender;
        synchronized (monitor) {
            contender = Background.call(() -> {
                        synchronized (monitor) {
                            return Thread.interrupted() && counter == 1;
                        }
                    })
                    .waiting();
            contender.thread().interrupt();
            Thread.sleep(10);
            counter = 1;
        }
        assertThat(contender.result()).isTrue();
    }

    @RealAndSimulated
    void misuseIsRefused() {
        assertThatThrownBy(monitor::wait).isInstanceOf(IllegalMonitorStateException.class);
        assertThatThrownBy(monitor::notify).isInstanceOf(IllegalMonitorStateException.class);
        assertThatThrownBy(() -> monitor.wait(-1)).isInstanceOf(IllegalArgumentException.class);
        Thread.currentThread().interrupt();
        assertThatThrownBy(this::awaitNotification).isInstanceOf(InterruptedException.class);
    }

    @RealAndSimulated
    void aSynchronizedCollectionSharesItsMonitorWithTheProgram() throws Exception {
        List<String> list = Collections.synchronizedList(new ArrayList<>());
        Background<Boolean> adder;
        synchronized (list) {
            adder = Background.call(() -> list.add("second")).waiting();
            list.add("first");
        }
        adder.result();
        assertThat(list).containsExactly("first", "second");
    }

    @RealAndSimulated
    void aThreadMayWaitInsideAMonitorOfTheJdk() throws Exception {
        Map<String, Integer> map = new ConcurrentHashMap<>(Map.of("key", 0));
        Callable<Integer> increment = () -> map.compute("key", (key, value) -> {
            LockSupport.parkNanos(2_000_000);
            return value + 1;
        });
        Background<Integer> other = Background.call(increment);
        assertThat(List.of(increment.call(), other.result())).containsExactlyInAnyOrder(1, 2);
    }

    @InSimulation
    void theMonitorsOfAKilledProcessAreReleased() throws Exception {
        SimulatedProcess owner = Simulations.start("owner", () -> {
            synchronized (this) {
                Thread.sleep(Long.MAX_VALUE);
            }
        });
        Thread.sleep(10);
        Background<Boolean> contender = Background.run(this::incrementSlowly).waiting();
        owner.kill();
        contender.result();
    }
}
