package dev.millrace.server.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.answer.ConnectorStatus;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.rows.contract.RequestReceiver;
import dev.millrace.rows.contract.RequestReceiver.Reply;
import dev.millrace.rows.contract.end.Trait;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.AttachmentKey;
import io.undertow.util.Headers;
import io.undertow.util.Methods;
import io.undertow.util.SameThreadExecutor;
import io.undertow.util.StatusCodes;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.xnio.IoUtils;
import org.xnio.XnioExecutor;

/** Passes the requests for {@code /hooks/CONNECTOR} to that connector's task, which checks their secret. No thread waits for its commit. Thread-safe. */
public final class WebhookRoute implements HttpHandler {

    private static final String PATH = "/hooks/";
    private static final long ARRIVAL_SECONDS_MAX = 5;

    /** GitHub gives up after ten seconds. */
    private static final long COMMIT_SECONDS_MAX = 9;

    private static final Reply LATE =
            new Reply(StatusCodes.SERVICE_UNAVAILABLE, "The events are not committed yet: send the request again");
    private static final AttachmentKey<XnioExecutor.Key> DEADLINE = AttachmentKey.create(XnioExecutor.Key.class);

    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    private record Arrived(HttpServerExchange exchange, byte[] body) implements RequestReceiver.Request {
        @Override
        public @Nullable String header(String name) {
            return exchange.getRequestHeaders().getFirst(name);
        }

        @Override
        public @Nullable String parameter(String name) {
            return Optional.ofNullable(exchange.getQueryParameters().get(name))
                    .map(Deque::peekFirst)
                    .orElse(null);
        }
    }

    private final Supplier<Optional<ConnectWorker>> running;

    private WebhookRoute(Supplier<Optional<ConnectWorker>> running) {
        this.running = running;
    }

    /** @param running returns the worker without a wait, so no stranger starts it */
    public static Route of(Supplier<Optional<ConnectWorker>> running) {
        return new Route(Route.path(path -> path.startsWith(PATH)), 0, new WebhookRoute(running))
                .open("POST " + PATH + "{connector}", "GET " + PATH + "{connector}");
    }

    /** Hangs up on a slow sender. Other routes limit only a client's silence, which a byte now and then would evade. */
    static HttpHandler withDeadline(HttpHandler receiving) {
        return exchange -> {
            if (exchange.getRequestPath().startsWith(PATH)) {
                XnioExecutor.Key deadline = exchange.getIoThread()
                        .executeAfter(
                                () -> IoUtils.safeClose(exchange.getConnection()),
                                ARRIVAL_SECONDS_MAX,
                                TimeUnit.SECONDS);
                exchange.putAttachment(DEADLINE, deadline);
                exchange.addExchangeCompleteListener((same, listeners) -> {
                    deadline.remove();
                    listeners.proceed();
                });
            }
            receiving.handleRequest(exchange);
        };
    }

    @Override
    public void handleRequest(HttpServerExchange exchange) {
        exchange.getAttachment(DEADLINE).remove();
        exchange.getRequestReceiver()
                .receiveFullBytes((same, body) ->
                        exchange.dispatch(SameThreadExecutor.INSTANCE, (HttpHandler) whole -> {
                            CompletableFuture<Reply> reply = deliver(new Arrived(exchange, body));
                            Later.when(
                                    reply.completeOnTimeout(LATE, COMMIT_SECONDS_MAX, TimeUnit.SECONDS),
                                    exchange,
                                    done -> send(exchange, reply.join()));
                        }));
    }

    /** A GET tells a load balancer whether this node has the task. */
    private CompletableFuture<Reply> deliver(Arrived request) {
        HttpServerExchange exchange = request.exchange;
        String name = exchange.getRequestPath().substring(PATH.length()).replaceFirst("/$", "");
        boolean isPost = exchange.getRequestMethod().equals(Methods.POST);
        if (!isPost && !Set.of(Methods.GET, Methods.HEAD).contains(exchange.getRequestMethod())) {
            exchange.getResponseHeaders().put(Headers.ALLOW, "POST, GET, HEAD");
            return reply(StatusCodes.METHOD_NOT_ALLOWED, "A web hook takes its events by POST");
        }
        ConnectWorker worker = running.get().orElse(null);
        if (worker == null) {
            return reply(StatusCodes.SERVICE_UNAVAILABLE, "No web hook runs here yet: send the request again");
        }
        ConnectorPlan plan = worker.worker().storage().plan().image().connector(name);
        RequestReceiver task = worker.views().receiver(name).orElse(null);
        if (plan == null || (task == null && !worker.worker().plugins().has(plan.config(), Trait.RECEIVES_REQUESTS))) {
            return reply(StatusCodes.NOT_FOUND, "There is no such web hook: its path is " + PATH + "PIPELINE-SOURCE");
        }
        if (task != null && plan.target() == TargetState.RUNNING) {
            return isPost ? task.receive(request) : reply(StatusCodes.OK, "The web hook runs on this node");
        }
        Optional<String> owner = worker.worker().statuses().tasks(name).stream()
                .filter(each -> each.state() == RunState.RUNNING)
                .map(ConnectorStatus.Task::workerId)
                .filter(id -> !id.equals(worker.settings().workerId()))
                .findFirst();
        if (!isPost || owner.isEmpty()) {
            return reply(
                    StatusCodes.SERVICE_UNAVAILABLE,
                    "The web hook does not run on this node now: send the request again");
        }
        String query = exchange.getQueryString().isEmpty() ? "" : "?" + exchange.getQueryString();
        exchange.getResponseHeaders()
                .put(
                        Headers.LOCATION,
                        exchange.getRequestScheme() + "://" + owner.get() + exchange.getRequestURI() + query);
        return reply(StatusCodes.TEMPORARY_REDIRECT, "The web hook runs on another node: send the request there");
    }

    private static CompletableFuture<Reply> reply(int status, String message) {
        return CompletableFuture.completedFuture(new Reply(status, message));
    }

    private static void send(HttpServerExchange exchange, Reply reply) throws JsonProcessingException {
        if (reply.status() == StatusCodes.TOO_MANY_REQUESTS || reply.status() == StatusCodes.SERVICE_UNAVAILABLE) {
            exchange.getResponseHeaders().put(Headers.RETRY_AFTER, 1);
        }
        JsonAnswer.send(exchange.setStatusCode(reply.status()), Map.of("message", reply.message()));
    }
}
