// 同僚のワーカー。注文はどれも 1 箱なので、リースは延長しない。

package main

import "my-lock/track"

// ANCHOR: worker
func run(io *track.IO, name string, order track.Order) {
	for {
		name := io.Unique(name)
		reply := io.Ask(track.Acquire{Name: name})
		if granted, ok := reply.(track.Granted); ok {
			isDone := process(io, granted.Token, order)
			io.Ask(track.Release{Name: name, Token: granted.Token})
			if isDone {
				return
			}
		}
		io.Sleep(100)
	}
}

func process(io *track.IO, token int, order track.Order) bool {
	read, ok := io.Ask(track.Register{Token: token}).(track.Value)
	if !ok {
		return false
	}
	io.Inspect()
	value := max(read.Value-order.Quantity, 0)
	apply := track.Apply{Token: token, Value: value, Order: order.ID}
	reply := io.Ask(apply)
	isApplied := reply == track.OK
	if reply == nil {
		isApplied = io.Ask(track.Read{}) == track.Value{Value: value}
	}
	if !isApplied {
		return false
	}
	for !io.Ship(order.Quantity, order.ID) {
		io.Sleep(100)
	}
	return true
}

// ANCHOR_END: worker
