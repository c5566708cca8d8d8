package dev.kelpfs.filerstore.cassandra;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.context.DriverContext;
import com.datastax.oss.driver.api.core.retry.RetryVerdict;
import com.datastax.oss.driver.api.core.servererrors.WriteType;
import com.datastax.oss.driver.api.core.session.Request;
import com.datastax.oss.driver.internal.core.retry.DefaultRetryPolicy;

/**
 * Retries writes that too few replicas acknowledged in time, as happens on a busy server; the driver's default policy
 * fails immediately. All the filer's statements are idempotent. Public because the driver instantiates it.
 */
public final class SlowWriteRetries extends DefaultRetryPolicy {
    private static final int MAX_RETRIES = 2;

    public SlowWriteRetries(DriverContext context, String profile) {
        super(context, profile);
    }

    @Override
    public RetryVerdict onWriteTimeoutVerdict(
            Request request, ConsistencyLevel consistency, WriteType type, int required, int received, int retries) {
        return retries < MAX_RETRIES ? RetryVerdict.RETRY_SAME : RetryVerdict.RETHROW;
    }
}
