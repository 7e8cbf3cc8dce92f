package dev.millrace.connect.rest;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.config.RequestRefusedException;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Serves {@code /admin/loggers} (KIP-495): reads and sets the levels of this process's java.util.logging loggers. */
@Path("/admin/loggers")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class LoggersResource {

    private static final String ROOT = "root";
    private static final Level FATAL = Level.parse(String.valueOf(Level.SEVERE.intValue() + 100));

    private static final Map<String, Level> LEVELS = Map.of(
            "TRACE",
            Level.FINEST,
            "DEBUG",
            Level.FINE,
            "INFO",
            Level.INFO,
            "WARN",
            Level.WARNING,
            "ERROR",
            Level.SEVERE,
            "FATAL",
            FATAL,
            "ALL",
            Level.ALL,
            "OFF",
            Level.OFF);

    /** Keeps loggers alive with their levels, since the JDK holds them weakly. Guarded by itself. */
    private final Map<String, Logger> held = new ConcurrentHashMap<>();

    private final Map<String, Long> modified = new ConcurrentHashMap<>();
    private final BiConsumer<String, String> setOnAllWorkers;

    /** Serves a process without other workers. */
    public LoggersResource() {
        setOnAllWorkers = this::apply;
    }

    LoggersResource(ConnectWorker worker) {
        setOnAllWorkers = worker::broadcastLogLevel;
        worker.onLogLevel(broadcast -> apply(broadcast.logger(), broadcast.level()));
    }

    /**
     * A level.
     *
     * @param lastModified milliseconds since the epoch; null if it was not set here
     */
    public record LoggerLevel(
            @Nullable String level,
            @JsonProperty("last_modified") @Nullable Long lastModified) {}

    @GET
    @Needs(HttpRole.LOOK)
    public SortedMap<String, LoggerLevel> list() {
        SortedMap<String, LoggerLevel> loggers = new TreeMap<>();
        for (String name : Collections.list(LogManager.getLogManager().getLoggerNames())) {
            Logger logger = LogManager.getLogManager().getLogger(name);
            if (logger != null && logger.getLevel() != null) {
                loggers.put(name.isEmpty() ? ROOT : name, level(name, logger));
            }
        }
        return loggers;
    }

    @GET
    @Path("/{logger}")
    @Needs(HttpRole.LOOK)
    public LoggerLevel get(@PathParam("logger") String name) {
        String own = name.equals(ROOT) ? "" : name;
        Logger logger = LogManager.getLogManager().getLogger(own);
        if (logger == null) {
            throw RequestRefusedException.notFound("Logger " + name + " not found.");
        }
        return level(own, logger);
    }

    private LoggerLevel level(String name, Logger logger) {
        Logger effective = logger;
        while (effective.getLevel() == null && effective.getParent() != null) {
            effective = effective.getParent();
        }
        return new LoggerLevel(name(effective.getLevel()), modified.get(name));
    }

    private static @Nullable String name(@Nullable Level level) {
        if (level == null) {
            return null;
        }
        if (level.equals(Level.OFF) || level.equals(Level.ALL)) {
            return level.getName();
        }
        if (level.equals(FATAL)) {
            return "FATAL";
        }
        int value = level.intValue();
        if (value >= Level.SEVERE.intValue()) {
            return "ERROR";
        }
        if (value >= Level.WARNING.intValue()) {
            return "WARN";
        }
        if (value >= Level.INFO.intValue()) {
            return "INFO";
        }
        return value >= Level.FINE.intValue() ? "DEBUG" : "TRACE";
    }

    /** Sets a level on this worker, or with {@code scope=cluster} on all running workers (KIP-976). */
    @PUT
    @Path("/{logger}")
    @Needs(HttpRole.ADMINISTER)
    public Response set(
            @PathParam("logger") String name,
            @QueryParam("scope") @DefaultValue("worker") String scope,
            @Nullable Map<String, String> body) {
        if (scope.equalsIgnoreCase("cluster")) {
            setOnAllWorkers.accept(name, wanted(body));
            return Response.noContent().build();
        }
        return Response.ok(set(name, body)).build();
    }

    /** Sets a level on this worker. Returns the affected loggers. */
    public List<String> set(String name, @Nullable Map<String, String> body) {
        return apply(name, wanted(body));
    }

    private static String wanted(@Nullable Map<String, String> body) {
        String wanted = body == null ? null : body.get("level");
        if (wanted == null) {
            throw RequestRefusedException.badRequest("Desired 'level' parameter was not specified in request.");
        }
        if (!LEVELS.containsKey(wanted.toUpperCase(Locale.ROOT))) {
            throw RequestRefusedException.notFound("invalid log level '" + wanted + "'.");
        }
        return wanted.toUpperCase(Locale.ROOT);
    }

    /** Sets the level of a logger, and of those below it that have their own. */
    private List<String> apply(String name, String level) {
        String own = name.equals(ROOT) ? "" : name;
        held.put(own, Logger.getLogger(own));
        Level wanted = LEVELS.get(level);
        if (wanted == null) {
            return List.of(); // Another product has broadcast a level that is unknown here.
        }
        List<String> affected = Collections.list(LogManager.getLogManager().getLoggerNames()).stream()
                .filter(candidate -> own.isEmpty() || candidate.equals(own) || candidate.startsWith(own + "."))
                .filter(candidate -> !wanted.equals(Logger.getLogger(candidate).getLevel()))
                .toList();
        for (String candidate : affected) {
            Logger logger = Logger.getLogger(candidate);
            if (candidate.equals(own) || logger.getLevel() != null) {
                logger.setLevel(wanted);
            }
            modified.put(candidate, System.currentTimeMillis());
        }
        return affected.stream()
                .map(candidate -> candidate.isEmpty() ? ROOT : candidate)
                .sorted()
                .toList();
    }
}
