package dev.millrace.kafkatests;

import static net.bytebuddy.matcher.ElementMatchers.namedOneOf;

import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import kafka.server.BrokerServer;
import kafka.server.ControllerServer;
import kafka.server.SharedServer;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.implementation.bytecode.assign.Assigner;
import org.apache.kafka.metadata.BrokerState;

/** Makes Apache Kafka's two server classes start and stop Millrace nodes. Their own start never runs. Any thread. */
public final class ServerTakeover {

    private static final String[] REPLACED = {
        "startup", "shutdown", "isShutdown", "brokerState", "replicaManager", "config"
    };

    /** The broker and the controller of a combined node have the same key. */
    private static final Map<SharedServer, StandInNode> NODES = Collections.synchronizedMap(new WeakHashMap<>());

    private ServerTakeover() {}

    /** Changes both classes for the rest of this process. */
    static void install() {
        for (Class<?> server : new Class<?>[] {BrokerServer.class, ControllerServer.class}) {
            LoadedClasses.redefine(server, Advice.to(Replacement.class).on(namedOneOf(REPLACED)));
        }
    }

    /** Runs in place of a server's method. */
    public static Object answer(Object server, String method) throws IOException, InterruptedException {
        SharedServer shared = server instanceof BrokerServer broker
                ? broker.sharedServer()
                : ((ControllerServer) server).sharedServer();
        StandInNode node = NODES.computeIfAbsent(shared, key -> new StandInNode());
        return switch (method) {
            case "startup" -> {
                start(server, node);
                yield null;
            }
            case "shutdown" -> {
                node.stop();
                if (server instanceof ControllerServer) {
                    node.awaitThreads(shared);
                }
                yield null;
            }
            case "isShutdown" -> !node.isRunning();
            case "brokerState" -> node.isRunning() ? BrokerState.RUNNING : BrokerState.NOT_RUNNING;
            case "replicaManager" -> new KafkaView(node).replicas();
            case "config" -> new KafkaView(node).withDynamicSettings(shared.brokerConfig());
            default -> throw new IllegalArgumentException(method);
        };
    }

    private static void start(Object server, StandInNode node) throws IOException {
        if (server instanceof BrokerServer broker) {
            node.start(broker.sharedServer());
            new KafkaView(node).attachTo(broker);
        } else if (server instanceof ControllerServer controller) {
            node.bootstrapWith(controller.bootstrapMetadata());
            node.start(controller.sharedServer());
            new KafkaView(node).attachTo(controller);
        }
    }

    /** Skips a method's body. */
    static final class Replacement {
        private Replacement() {}

        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean skip() {
            return true;
        }

        @Advice.OnMethodExit
        static void replace(
                @Advice.This Object server,
                @Advice.Origin("#m") String method,
                @Advice.Return(readOnly = false, typing = Assigner.Typing.DYNAMIC) Object result)
                throws IOException, InterruptedException {
            result = answer(server, method);
        }
    }
}
