// Writes and compacts revisions in a real bbolt file as etcd does, and prints the file's size.
// Every interval has 1,000 Lease renewals, 20 updates among 8,000 objects of 8 KB, and one update
// among 20 objects of the given size.
//
//	go mod init creep && go get go.etcd.io/bbolt@v1.4.3 && go run creep.go FILE BYTES
package main

import (
	"encoding/binary"
	"fmt"
	"math/rand"
	"os"
	"strconv"

	bolt "go.etcd.io/bbolt"
)

const intervalsPerDay = 288

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func main() {
	large := must(strconv.Atoi(os.Args[2]))
	options := &bolt.Options{NoSync: true, NoFreelistSync: true, FreelistType: bolt.FreelistMapType}
	db := must(bolt.Open(os.Args[1], 0o600, options))
	defer os.Remove(os.Args[1])
	var bucket *bolt.Bucket
	var revision uint64
	var size int64
	var superseded, due [][]byte
	latest, zeros := map[int][]byte{}, make([]byte, max(large, 8000))
	commit := func(count int, step func(int)) {
		tx := must(db.Begin(true))
		bucket = must(tx.CreateBucketIfNotExists([]byte("key")))
		bucket.FillPercent = 0.9
		for i := range count {
			step(i)
		}
		size = tx.Size()
		must(0, tx.Commit())
	}
	put := func(object, bytes int) {
		if key, ok := latest[object]; ok {
			superseded = append(superseded, key)
		}
		revision++
		latest[object] = binary.BigEndian.AppendUint64(make([]byte, 9), revision)
		must(0, bucket.Put(latest[object], zeros[:bytes]))
	}
	commit(8000, func(i int) { put(i, 8000) })
	commit(20, func(i int) { put(8000+i, large) })
	for interval := 1; interval <= 20*intervalsPerDay; interval++ {
		commit(1, func(int) { put(8000+rand.Intn(20), large) })
		for range 20 {
			commit(50, func(i int) { put(9000+i, 500) })
			commit(1, func(int) { put(rand.Intn(8000), 8000) })
		}
		commit(len(due), func(i int) { must(0, bucket.Delete(due[i])) })
		due, superseded = superseded, nil
		if interval%intervalsPerDay == 0 {
			inUse := size - 4096*int64(db.Stats().FreePageN)
			fmt.Printf("%d,%d,%d,%d\n", large, interval/intervalsPerDay, size, inUse)
		}
	}
}
