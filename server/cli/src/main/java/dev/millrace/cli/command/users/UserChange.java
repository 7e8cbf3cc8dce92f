package dev.millrace.cli.command.users;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/** The JSON result of a change to a user. It has only the fields that the command has set. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record UserChange(
        String name, @Nullable String role, @Nullable String clientFile) {}
