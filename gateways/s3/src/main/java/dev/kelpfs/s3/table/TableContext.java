package dev.kelpfs.s3.table;

import dev.kelpfs.http.Request;
import dev.kelpfs.identity.stored.StoredIdentities;
import dev.kelpfs.s3.encryption.Encryption;
import dev.kelpfs.s3.limit.RequestLimits;
import dev.kelpfs.s3.limit.UploadLimits;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.setting.Authorizer;
import dev.kelpfs.s3.signature.Authenticator;
import dev.kelpfs.tables.TableCatalog;
import java.time.InstantSource;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What a {@link TableService} uses of its gateway.
 *
 * @param isOpen tests whether a request needs no credentials
 * @param endpoint returns the gateway's URL for the client that sent a catalog request
 */
public record TableContext(
        TableCatalog catalog,
        ObjectTree objects,
        Encryption encryption,
        StoredIdentities identities,
        Authenticator authenticator,
        Authorizer access,
        RequestLimits limits,
        UploadLimits uploads,
        Predicate<Request> isOpen,
        Function<Request, String> endpoint,
        CatalogSettings settings,
        InstantSource clock) {}
