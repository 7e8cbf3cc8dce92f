package dev.millrace.server.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.millrace.connect.access.HttpRole;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.handlers.BlockingHandler;
import io.undertow.util.Methods;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Serves {@code /admin/routes}: the operations of a listener, with the rules that its gate enforces. Any thread. */
public final class RouteList {

    private static final String PATH = "/admin/routes";

    /**
     * One operation.
     *
     * @param role the word "none" when it needs no login
     */
    public record Entry(
            String method,
            String path,
            String role,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String note) {}

    private RouteList() {}

    /** Returns the routes, after one that lists them. */
    public static List<Route> addedTo(List<Route> routes) {
        List<Route> all = new ArrayList<>();
        all.add(new Route(
                        exchange -> exchange.getRequestPath().equals(PATH)
                                && exchange.getRequestMethod().equals(Methods.GET),
                        1,
                        new RequestQueue(1, 16, new BlockingHandler(exchange -> answer(exchange, all))))
                .ruledBy(() -> List.of(Rule.of("GET", PATH, HttpRole.ADMINISTER))));
        all.addAll(routes);
        return List.copyOf(all);
    }

    private static void answer(HttpServerExchange exchange, List<Route> routes) throws IOException {
        List<Entry> entries = routes.stream()
                .flatMap(route -> route.rules().stream())
                .map(RouteList::entry)
                .distinct()
                .sorted(Comparator.comparing(Entry::path).thenComparing(Entry::method))
                .toList();
        JsonAnswer.send(exchange, entries);
    }

    private static Entry entry(Rule rule) {
        String note = switch (rule.kind()) {
            case PLAIN -> null;
            case UNDECLARED -> "declares no role";
            case REGISTRATION -> "or look, with WRITE on the subject's topic";
        };
        return new Entry(rule.method(), rule.path(), Objects.toString(rule.role(), "none"), note);
    }
}
