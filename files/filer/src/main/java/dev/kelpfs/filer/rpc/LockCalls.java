package dev.kelpfs.filer.rpc;

import static dev.kelpfs.filer.rpc.CallCompletion.require;

import dev.kelpfs.namespace.lock.FileLocks;
import dev.kelpfs.namespace.lock.NamedLocks;
import dev.kelpfs.namespace.lock.NamedLocks.LockRejectedException;
import dev.kelpfs.wire.filer.FindLockOwnerRequest;
import dev.kelpfs.wire.filer.FindLockOwnerResponse;
import dev.kelpfs.wire.filer.Lock;
import dev.kelpfs.wire.filer.LockRequest;
import dev.kelpfs.wire.filer.LockResponse;
import dev.kelpfs.wire.filer.PosixLockOp;
import dev.kelpfs.wire.filer.PosixLockRange;
import dev.kelpfs.wire.filer.PosixLockRequest;
import dev.kelpfs.wire.filer.PosixLockResponse;
import dev.kelpfs.wire.filer.ReplicateLockRequest;
import dev.kelpfs.wire.filer.ReplicateLockResponse;
import dev.kelpfs.wire.filer.TransferLocksRequest;
import dev.kelpfs.wire.filer.TransferLocksResponse;
import dev.kelpfs.wire.filer.UnlockRequest;
import dev.kelpfs.wire.filer.UnlockResponse;
import dev.kelpfs.wire.kelp.FileLockRequest;
import io.grpc.Status;
import io.grpc.StatusException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Handles the lock calls. Source: docs/protocol/filer.md, Named locks, File locks. */
final class LockCalls {
    /** Maximum accepted lock generation, which leaves headroom for later increments without overflow. */
    private static final long MAX_GENERATION = Long.MAX_VALUE / 2;

    private final NamedLocks named;

    LockCalls(NamedLocks named) {
        this.named = named;
    }

    LockResponse lock(LockRequest request) throws StatusException, IOException {
        require(!request.getName().isEmpty(), "name");
        try {
            Lock grant = named.lock(
                    request.getName(),
                    Duration.ofSeconds(request.getSecondsToLock()),
                    request.getOwner(),
                    request.getRenewToken());
            return LockResponse.newBuilder()
                    .setRenewToken(grant.getRenewToken())
                    .setLockOwner(grant.getOwner())
                    .setGeneration(grant.getGeneration())
                    .build();
        } catch (LockRejectedException e) {
            return LockResponse.newBuilder()
                    .setError(e.getMessage())
                    .setLockOwner(e.owner())
                    .build();
        }
    }

    UnlockResponse unlock(UnlockRequest request) throws StatusException, IOException {
        require(!request.getName().isEmpty(), "name");
        try {
            named.unlock(request.getName(), request.getRenewToken());
            return UnlockResponse.getDefaultInstance();
        } catch (LockRejectedException e) {
            return UnlockResponse.newBuilder().setError(e.getMessage()).build();
        }
    }

    /** Takes over the locks handed off by another filer, for example one that is shutting down. */
    TransferLocksResponse transfer(TransferLocksRequest request) throws StatusException, IOException {
        for (Lock lock : request.getLocksList()) requireComplete(lock);
        named.takeOver(request.getLocksList());
        return TransferLocksResponse.getDefaultInstance();
    }

    /** Stores a replica of a lock, so that it remains held if the granting filer is lost. */
    ReplicateLockResponse replicate(ReplicateLockRequest request) throws StatusException, IOException {
        Lock lock = Lock.newBuilder()
                .setName(request.getName())
                .setRenewToken(request.getRenewToken())
                .setOwner(request.getOwner())
                .setExpiredAtNs(request.getExpiredAtNs())
                .setGeneration(request.getGeneration())
                .setSeq(request.getSeq())
                .build();
        if (request.getIsUnlock()) {
            require(!lock.getName().isEmpty(), "name");
            named.released(lock);
        } else {
            requireComplete(lock);
            named.takeOver(List.of(lock));
        }
        return ReplicateLockResponse.getDefaultInstance();
    }

    private static void requireComplete(Lock lock) throws StatusException {
        require(!lock.getName().isEmpty(), "lock name");
        require(!lock.getRenewToken().isEmpty(), "renew_token of lock " + lock.getName());
        if (lock.getGeneration() < 0 || lock.getGeneration() > MAX_GENERATION) {
            throw Status.INVALID_ARGUMENT
                    .withDescription("lock " + lock.getName() + " has generation " + lock.getGeneration()
                            + "; expected 0 to " + MAX_GENERATION)
                    .asException();
        }
    }

    FindLockOwnerResponse owner(FindLockOwnerRequest request) throws StatusException, IOException {
        String owner = named.owner(request.getName())
                .orElseThrow(() -> Status.NOT_FOUND
                        .withDescription("lock " + request.getName() + " is not held")
                        .asException());
        return FindLockOwnerResponse.newBuilder().setOwner(owner).build();
    }

    static PosixLockResponse file(FileLocks files, FileLockRequest ordered) throws StatusException {
        PosixLockRequest request = ordered.getRequest();
        PosixLockRange lock = request.getLock();
        String file = request.getKey();
        boolean isOrdered = ordered.getSequence() != 0 && request.getOp() != PosixLockOp.GET_LK;
        if (isOrdered && !files.advance(file, lock.getSid(), ordered.getSequence())) {
            throw Status.ABORTED
                    .withDescription("lock request " + ordered.getSequence() + " for " + file + " is stale")
                    .asException();
        }
        if (ordered.getStartsLease() && !files.startLease(lock.getSid()))
            throw Status.RESOURCE_EXHAUSTED
                    .withDescription("too many clients hold file locks")
                    .asException();
        if (ordered.hasLockedFiles() && !files.renewLease(lock.getSid(), ordered.getLockedFiles()))
            throw Status.FAILED_PRECONDITION
                    .withDescription("the lease of the session's file locks has expired")
                    .asException();
        PosixLockResponse.Builder response = PosixLockResponse.newBuilder();
        switch (request.getOp()) {
            case TRY_LOCK -> {
                switch (files.lock(file, lock)) {
                    case FileLocks.Result.Granted _ -> response.setGranted(true);
                    case FileLocks.Result.Conflict(PosixLockRange with) ->
                        response.setHasConflict(true).setConflict(with);
                    case FileLocks.Result.RetryLater _ -> {}
                }
            }
            case UNLOCK -> files.unlock(file, lock);
            case GET_LK -> {
                Optional<PosixLockRange> conflict = files.conflict(file, lock);
                conflict.ifPresent(with -> response.setHasConflict(true).setConflict(with));
            }
            case RELEASE_POSIX_OWNER ->
                files.release(file, lock.toBuilder().setIsFlock(false).build());
            case RELEASE_FLOCK_OWNER ->
                files.release(file, lock.toBuilder().setIsFlock(true).build());
            case KEEP_ALIVE -> {
                if (isOrdered) files.restore(file, lock.getSid(), request.getLocksList());
                else if (request.getLocksCount() == 0) files.keepAlive(lock.getSid());
                else files.restore(file, request.getLocks(0).getSid(), request.getLocksList());
            }
            case UNRECOGNIZED ->
                throw Status.INVALID_ARGUMENT
                        .withDescription("unknown lock operation")
                        .asException();
        }
        // This may have been the last file that the session had to reclaim.
        if (ordered.hasLockedFiles()) files.renewLease(lock.getSid(), ordered.getLockedFiles());
        // The filer confirms the start of a lease, since the response to a request that must be repeated is empty.
        return response.setGranted(response.getGranted() || ordered.getStartsLease())
                .build();
    }
}
