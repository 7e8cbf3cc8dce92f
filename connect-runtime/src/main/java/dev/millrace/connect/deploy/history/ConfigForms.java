package dev.millrace.connect.deploy.history;

import java.util.Map;

/** Converts a config between its stored, readable and shown forms. */
public interface ConfigForms {
    /** Returns a stored config with its secrets in clear text. */
    Map<String, String> revealed(Map<String, String> stored);

    /** Returns a config as the topics store it. */
    Map<String, String> toStore(Map<String, String> config);

    /** Returns a config with its secrets hidden. */
    Map<String, String> masked(Map<String, String> config);
}
