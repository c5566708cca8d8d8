package dev.kelpfs.http.client;

/** Ways in which an exchange with a peer fails. */
public enum PeerFailure {
    /** The connection could not be established, so the peer never saw the request. */
    REFUSED,
    /** No progress was made within the request's timeout. */
    TIMEOUT,
    /** The connection was lost, or the response was malformed. */
    BROKEN,
    /** Too many exchanges with this peer are in flight; nothing was sent. */
    BUSY
}
