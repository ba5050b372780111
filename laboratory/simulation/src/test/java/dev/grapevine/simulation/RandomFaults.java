package dev.grapevine.simulation;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.PooledWorkers;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.comm.FrameStream;
import dev.grapevine.comm.Transport;
import dev.grapevine.data.DataStorage;
import dev.grapevine.gossipservice.replication.PeerPorts;
import dev.grapevine.node.MemberPorts;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Verdict;
import dev.grapevine.state.Ledger;
import dev.grapevine.state.OrdererStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Surroundings that throw now and then, at moments which a seed decides: before they do what they are asked for, or after. Streams,
 * ordering services, workers and ledgers do; so do clocks, randomness and meters, which protocol code asks for everywhere, so that an
 * exception may come out of any line of it.
 */
final class RandomFaults implements SimulatedPeer.Surroundings {
    /** The injected failure. */
    static final class InjectedFault extends RuntimeException {
        private static final long serialVersionUID = 1;

        InjectedFault(String where) {
            super(where);
        }
    }

    private final SplittableRandom random;
    private double atPorts;
    private double anywhere;
    private final List<Throwable> consequences = new ArrayList<>();
    private long thrown;

    RandomFaults(long seed) {
        random = new SplittableRandom(seed);
    }

    /**
     * Sets how often faults happen from now on.
     *
     * @param calls fraction of the calls of ports that throw
     * @param questions fraction of the questions to clocks, randomness and meters that throw
     */
    void happen(double calls, double questions) {
        atPorts = calls;
        anywhere = questions;
    }

    long thrown() {
        return thrown;
    }

    /** The failures that have escaped to the loops besides. */
    List<Throwable> consequences() {
        return consequences;
    }

    private void maybe(double rate, String where) {
        if (rate > 0 && random.nextDouble() < rate) {
            thrown++;
            throw new InjectedFault(where);
        }
    }

    @Override
    public PeerPorts ports(PeerPorts usual, VirtualTime.Node loop) {
        loop.onFailure(failure -> {
            if (!(failure instanceof InjectedFault)) {
                consequences.add(failure);
            }
        });
        MemberPorts member = usual.member();
        return new PeerPorts(
                new MemberPorts(
                        asking(Scheduler.class, member.scheduler()),
                        PooledWorkers.over(pool(loop), loop),
                        transport(member.transport()),
                        member.self(),
                        member.crypto(),
                        member.incarnations(),
                        member.snapshots(),
                        member.messages(),
                        member.memory(),
                        meters(member.meters())),
                usual.trust(),
                orderers(usual.orderers()),
                usual.channelTlsRoots(),
                usual.deliverTlsHash());
    }

    @Override
    public Ledger ledger(Ledger usual) {
        return commanding(Ledger.class, usual);
    }

    DataStorage storage(DataStorage usual) {
        return commanding(DataStorage.class, usual);
    }

    private Executor pool(VirtualTime.Node loop) {
        return work -> {
            maybe(atPorts / 2, "before giving work to the pool");
            loop.schedule(Duration.ZERO, work);
            maybe(atPorts / 2, "after giving work to the pool");
        };
    }

    /** Throws from whatever does something. */
    private <T> T commanding(Class<T> type, T real) {
        return around(type, real, method -> method.getReturnType() == void.class ? atPorts : 0);
    }

    /** Throws from whatever answers something. */
    private <T> T asking(Class<T> type, T real) {
        return around(type, real, method -> method.getName().matches("nanoTime|wallTime|random") ? anywhere : 0);
    }

    private interface Rate {
        double of(Method method);
    }

    private <T> T around(Class<T> type, T real, Rate rate) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> {
            maybe(rate.of(method) / 2, "before " + method.getName());
            try {
                Object answer = method.invoke(real, args);
                maybe(rate.of(method) / 2, "after " + method.getName());
                return answer;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }));
    }

    private Meters meters(Meters real) {
        return new Meters() {
            @Override
            public Counter counter(String name, String... labels) {
                Counter counter = real.counter(name, labels);
                return amount -> {
                    maybe(anywhere, "counting " + name);
                    counter.add(amount);
                };
            }

            @Override
            public Gauge gauge(String name, String... labels) {
                return real.gauge(name, labels);
            }

            @Override
            public Histogram histogram(String name, String... labels) {
                return real.histogram(name, labels);
            }
        };
    }

    private OrdererStream.Source orderers(OrdererStream.Source real) {
        return (endpoint, seek, listener) -> {
            maybe(atPorts, "opening an orderer's stream");
            return commanding(OrdererStream.class, real.open(endpoint, seek, listener));
        };
    }

    private FrameStream stream(FrameStream real) {
        return commanding(FrameStream.class, real);
    }

    private Transport transport(Transport real) {
        Transport throwing = commanding(Transport.class, real);
        return new Transport() {
            @Override
            public void start(Consumer<FrameStream> acceptor) {
                real.start(stream -> acceptor.accept(stream(stream)));
            }

            @Override
            public void dial(
                    String endpoint, Duration timeout, Duration pingTimeout, Consumer<Verdict<FrameStream>> done) {
                throwing.dial(
                        endpoint, timeout, pingTimeout, found -> done.accept(found.map(RandomFaults.this::stream)));
            }

            @Override
            public void ping(String endpoint, Duration timeout, Duration pingTimeout, Consumer<Verdict<Boolean>> done) {
                throwing.ping(endpoint, timeout, pingTimeout, done);
            }

            @Override
            public void close() {
                real.close();
            }

            @Override
            public ByteString tlsCertificateHash() {
                return real.tlsCertificateHash();
            }
        };
    }
}
