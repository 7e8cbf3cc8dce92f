package dev.millrace.connector.storage.store.s3;

import dev.millrace.connector.storage.store.FileLook;
import dev.millrace.connector.storage.store.Location;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;

/** Lists the keys of a bucket, page by page, as files and folders. */
final class S3Listing {

    private S3Listing() {}

    /** A page may be empty though keys follow, as after many delete markers. */
    static boolean hasKeys(S3Location folder) throws IOException {
        ListObjectsV2Response first = folder.call(
                client -> client.listObjectsV2(request(folder).maxKeys(1).build()));
        if (!first.contents().isEmpty() || first.nextContinuationToken() == null) {
            return !first.contents().isEmpty();
        }
        ListObjectsV2Request rest =
                request(folder).continuationToken(first.nextContinuationToken()).build();
        return folder.call(client ->
                client.listObjectsV2Paginator(rest).contents().iterator().hasNext());
    }

    static List<Location> children(S3Location folder) throws IOException {
        List<Location> children = new ArrayList<>();
        forEachPage(folder, request(folder).delimiter("/").build(), page -> {
            files(folder, page).forEach(children::add);
            for (CommonPrefix below : page.commonPrefixes()) {
                String key = below.prefix().substring(0, below.prefix().length() - 1);
                children.add(folder.withKey(key, new S3Location.Listed(null, null)));
            }
        });
        return children;
    }

    /** Returns the folders with their children from one listing, instead of one for each folder. */
    static List<Location> foldersBelow(S3Location top) throws IOException {
        Map<String, List<Location>> children = new TreeMap<>(Map.of(top.key, new ArrayList<>()));
        forEachPage(top, request(top).build(), page -> files(top, page).forEach(file -> addToParent(file, children)));
        List<Location> folders = new ArrayList<>();
        children.forEach((key, entries) -> {
            if (key.equals(top.key) || !("/" + key.substring(top.prefix().length())).contains("/.")) {
                folders.add(top.withKey(key, new S3Location.Listed(null, entries)));
            }
        });
        return folders;
    }

    private static void addToParent(S3Location entry, Map<String, List<Location>> children) {
        String parent = entry.key.substring(0, Math.max(0, entry.key.lastIndexOf('/')));
        List<Location> siblings = children.get(parent);
        if (siblings == null) {
            siblings = new ArrayList<>();
            children.put(parent, siblings);
            addToParent(entry.withKey(parent, new S3Location.Listed(null, siblings)), children);
        }
        siblings.add(entry);
    }

    /** Consoles mark an empty folder by a key that ends in a slash. */
    private static Stream<S3Location> files(S3Location folder, ListObjectsV2Response page) {
        return page.contents().stream()
                .filter(object -> !object.key().endsWith("/"))
                .map(object -> {
                    FileLook look = folder.withKey(object.key(), null)
                            .lookOf(object.size(), object.lastModified(), object.eTag());
                    return folder.withKey(object.key(), new S3Location.Listed(look, null));
                });
    }

    /** Keys may have characters that XML lacks. The SDK decodes the answer. */
    private static ListObjectsV2Request.Builder request(S3Location folder) {
        return ListObjectsV2Request.builder()
                .bucket(folder.bucket)
                .prefix(folder.prefix())
                .encodingType(EncodingType.URL);
    }

    private static void forEachPage(
            S3Location folder, ListObjectsV2Request request, Consumer<ListObjectsV2Response> action)
            throws IOException {
        Iterator<ListObjectsV2Response> pages =
                folder.call(client -> client.listObjectsV2Paginator(request).iterator());
        while (pages.hasNext()) {
            action.accept(folder.call(client -> pages.next()));
        }
    }
}
