package dev.millrace.schemas.registry.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.schemas.registry.command.ConfigsAndModes;
import dev.millrace.schemas.registry.error.ErrorCode;
import dev.millrace.schemas.registry.error.RegistryException;
import dev.millrace.schemas.registry.log.SchemaLog;
import dev.millrace.schemas.registry.model.Config;
import dev.millrace.schemas.registry.model.Json;
import dev.millrace.schemas.registry.model.Mode;
import java.util.List;

/** Serves {@code /config} and {@code /mode}. */
final class SettingRoutes {

    private final SchemaLog log;
    private final ConfigsAndModes settings;

    SettingRoutes(SchemaLog log, ConfigsAndModes settings) {
        this.log = log;
        this.settings = settings;
    }

    List<Route> routes() {
        return List.of(
                Route.of("GET /config", this::config),
                Route.of("PUT /config", this::updateConfig),
                Route.of("DELETE /config", this::deleteConfig),
                Route.of("GET /config/{subject}", this::config),
                Route.of("PUT /config/{subject}", this::updateConfig),
                Route.of("DELETE /config/{subject}", this::deleteConfig),
                Route.of("GET /mode", this::mode),
                Route.of("PUT /mode", this::setMode),
                Route.of("DELETE /mode", this::deleteMode),
                Route.of("GET /mode/{subject}", this::mode),
                Route.of("PUT /mode/{subject}", this::setMode),
                Route.of("DELETE /mode/{subject}", this::deleteMode));
    }

    private JsonNode config(Request request) {
        return log.read(() -> settings.config(request.subject(), request.flag("defaultToGlobal")))
                .settings();
    }

    private JsonNode updateConfig(Request request) {
        ObjectNode changes = request.json();
        ObjectNode answer = log.write(() -> settings.updateConfig(request.subject(), changes))
                .settings()
                .deepCopy();
        JsonNode level = answer.remove(Config.LEVEL);
        return level == null ? answer : answer.set("compatibility", level);
    }

    private JsonNode deleteConfig(Request request) {
        return log.write(() -> settings.deleteConfig(request.subject())).settings();
    }

    private JsonNode mode(Request request) {
        return answer(log.read(() -> settings.mode(request.subject(), request.flag("defaultToGlobal"))));
    }

    private JsonNode setMode(Request request) {
        Mode mode = Mode.named(Json.text(request.json(), "mode"));
        return answer(log.write(() -> settings.setMode(request.subject(), mode, request.flag("force"))));
    }

    private JsonNode deleteMode(Request request) {
        if (request.flag("recursive")) {
            throw new RegistryException(
                    ErrorCode.NOT_PERMITTED, "recursive=true is not supported: delete the mode of each subject");
        }
        return answer(log.write(() -> settings.deleteMode(request.subject())));
    }

    private static JsonNode answer(Mode mode) {
        return Json.object().put("mode", mode.name());
    }
}
