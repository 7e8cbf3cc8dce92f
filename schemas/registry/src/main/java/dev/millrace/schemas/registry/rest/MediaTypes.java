package dev.millrace.schemas.registry.rest;

import dev.millrace.schemas.registry.error.ErrorCode;
import dev.millrace.schemas.registry.error.RegistryException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Negotiates Confluent's media types, which are all JSON. */
final class MediaTypes {

    static final String PREFERRED = "application/vnd.schemaregistry.v1+json";

    private static final List<String> JSON =
            List.of(PREFERRED, "application/vnd.schemaregistry+json", "application/json");

    private MediaTypes() {}

    static void requireReadable(@Nullable String contentType) {
        String type = contentType == null ? PREFERRED : withoutParameters(contentType);
        if (!JSON.contains(type) && !type.equals("application/octet-stream")) {
            throw new RegistryException(
                    ErrorCode.UNSUPPORTED_MEDIA_TYPE, "The Content-Type is " + type + ": send application/json");
        }
    }

    /** Returns the media type with the highest rating in the header. */
    static String choose(@Nullable String accept) {
        if (accept == null || accept.isBlank()) {
            return PREFERRED;
        }
        String best = null;
        double bestQuality = 0;
        for (String range : accept.split(",")) {
            String type = withoutParameters(range);
            boolean wildcard = type.equals("*/*") || type.equals("application/*") || type.equals("*");
            double quality = quality(range);
            if ((wildcard || JSON.contains(type)) && quality > bestQuality) {
                best = wildcard ? PREFERRED : type;
                bestQuality = quality;
            }
        }
        if (best == null) {
            throw new RegistryException(ErrorCode.NOT_ACCEPTABLE, "The Accept header allows none of " + JSON);
        }
        return best;
    }

    private static String withoutParameters(String type) {
        return type.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
    }

    private static double quality(String range) {
        for (String parameter : range.split(";")) {
            if (parameter.strip().startsWith("q=")) {
                try {
                    return Double.parseDouble(parameter.strip().substring(2));
                } catch (NumberFormatException e) {
                    throw new RegistryException(ErrorCode.BAD_REQUEST, "The Accept header's q is no number", e);
                }
            }
        }
        return 1;
    }
}
