package dev.hypha.blobs.internal.files;

import dev.hypha.spi.internal.Digest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.concurrent.atomic.LongAdder;

/// Some bytes of a file, which a request may read several times. Whoever has opened the file closes it.
record FilePart(FileChannel file, long offset, long bytes) {
    /// As the header `Content-MD5` has it.
    String md5() throws IOException {
        MessageDigest md5 = Digest.newMd5();
        try (InputStream in = new DigestInputStream(open(new LongAdder()), md5)) {
            if (in.transferTo(OutputStream.nullOutputStream()) < bytes) {
                throw StoreFailure.ofFile();
            }
        }
        return Base64.getEncoder().encodeToString(md5.digest());
    }

    /// @param read counts the bytes
    InputStream open(LongAdder read) {
        return new InputStream() {
            private long done;

            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
            }

            @Override
            public int read(byte[] into, int from, int length) throws IOException {
                if (done == bytes) {
                    return -1;
                }
                int count = file.read(ByteBuffer.wrap(into, from, (int) Math.min(length, bytes - done)), offset + done);
                done += Math.max(count, 0);
                read.add(Math.max(count, 0));
                return count;
            }
        };
    }
}
