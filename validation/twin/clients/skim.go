// Reads only the resource version of lists and watch events. Most of what a node receives is never
// used by its imitation, and decoding it would take more CPU time than the server needs to send it.

package main

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"io"
	"sync"

	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// An encoded object is a magic number and a runtime.Unknown. These are paths of field numbers.
var (
	kindPath          = []uint64{1, 2}
	objectVersionPath = []uint64{2, 1, 6}
	listVersionPath   = []uint64{2, 1, 2}
)

const magicBytes, listHeadBytes, gzipMagic, varintType = 4, 200, 0x1f, 0

// field follows a path of length-delimited protobuf fields. The message may be cut short.
func field(message []byte, path ...uint64) []byte {
	for len(path) > 0 && len(message) > 0 {
		tag, tagBytes := binary.Uvarint(message)
		size, sizeBytes := binary.Uvarint(message[tagBytes:])
		message = message[tagBytes+sizeBytes:]
		if tag&7 == varintType {
			continue
		}
		size = min(size, uint64(len(message)))
		if tag>>3 == path[0] {
			message, path = message[:size], path[1:]
		} else {
			message = message[size:]
		}
	}
	return message
}

var unzippers = sync.Pool{New: func() any { return new(gzip.Reader) }}

func listVersion(body []byte) string {
	if body[0] == gzipMagic {
		unzipper := unzippers.Get().(*gzip.Reader)
		defer unzippers.Put(unzipper)
		must(0, unzipper.Reset(bytes.NewReader(body)))
		body = make([]byte, listHeadBytes)
		must(io.ReadFull(unzipper, body))
	}
	return string(field(body[magicBytes:], listVersionPath...))
}

// A skimmer decodes a watch's frames and their objects. Only an error is decoded in full.
type skimmer struct {
	runtime.ClientNegotiator
	runtime.Serializer
	full runtime.Decoder
}

func (s skimmer) StreamDecoder(
	contentType string, parameters map[string]string,
) (runtime.Decoder, runtime.Serializer, runtime.Framer, error) {
	full, stream, framer, err := s.ClientNegotiator.StreamDecoder(contentType, parameters)
	s.full, s.Serializer = full, stream
	return s, s, framer, err
}

func (s skimmer) Decode(
	data []byte, kind *schema.GroupVersionKind, into runtime.Object,
) (runtime.Object, *schema.GroupVersionKind, error) {
	if event, isFrame := into.(*meta.WatchEvent); isFrame {
		event.Type, event.Object.Raw = string(field(data, 1)), field(data, 2, 1)
		return event, nil, nil
	}
	if string(field(data[magicBytes:], kindPath...)) == "Status" {
		return s.full.Decode(data, kind, into)
	}
	object := &meta.PartialObjectMetadata{}
	object.ResourceVersion = string(field(data[magicBytes:], objectVersionPath...))
	return object, nil, nil
}
