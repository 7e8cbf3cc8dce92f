package dev.millrace.connect.worker.deployment;

import dev.millrace.connect.deploy.history.ConfigForms;
import dev.millrace.connect.worker.config.ConfigSecrets;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The forms of configs during one request. A config is encrypted once, so the config topic and the history get equal values. */
final class WorkerForms implements ConfigForms {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerForms.class);

    private final ConfigSecrets secrets;
    private final Map<Map<String, String>, Map<String, String>> storedForms = new HashMap<>();

    WorkerForms(ConfigSecrets secrets) {
        this.secrets = secrets;
    }

    /** Reveals a config, unless the worker lacks its key. A retired key must not block later deployments. */
    @Override
    public Map<String, String> revealed(Map<String, String> stored) {
        try {
            return secrets.revealed(stored);
        } catch (ConfigException e) {
            LOG.debug("A config stays encrypted: error={}", e.getMessage());
            return stored;
        }
    }

    @Override
    public Map<String, String> toStore(Map<String, String> config) {
        return storedForms.computeIfAbsent(config, secrets::toStore);
    }

    @Override
    public Map<String, String> masked(Map<String, String> config) {
        return secrets.masked(config);
    }
}
